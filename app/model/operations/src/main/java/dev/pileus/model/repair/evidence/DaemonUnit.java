package dev.pileus.model.repair.evidence;

import dev.pileus.base.ShellWords;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The systemd service that runs a member's daemon.
///
/// @param state such as `active/running`
/// @param hasProcess whether systemd knows of a main process. The stock units stay `activating` for
///   ten minutes after a failed start, without one
/// @param invocation the ID of the latest start; empty if there was none since the boot
/// @param restarted whether systemd has made that start by itself, after a failure
/// @param exitStatus the exit code or signal of its main process; `0` if it runs, or has ended in
///   order
/// @param failedAtStart whether the main process could not be started, or has exited with an error
///   soon after its start
public record DaemonUnit(
        String name,
        String state,
        boolean hasProcess,
        String invocation,
        boolean restarted,
        String exitStatus,
        boolean failedAtStart,
        boolean isMasked) {
    /// How long a daemon may take to start.
    static final Duration START_TIME = Duration.ofMinutes(2);

    /// The `ExecMainCode` of a process that has ended by itself.
    private static final String EXITED = "1";

    /// Success, and SIGTERM as a signal and as the exit code of Java.
    private static final Set<String> ORDERLY = Set.of("0", "15", "143");

    /// The units that stop the instances when their host goes down, and that stop with the daemon's
    /// socket.
    private static final Map<String, String> COMPANIONS =
            Map.of(
                    "incus.service",
                    "incus-startup.service",
                    "lxd.service",
                    "lxd-containers.service");

    /// Parses the output of `systemctl show`.
    static Optional<DaemonUnit> parse(List<String> lines) {
        var values = new HashMap<String, String>();
        lines.stream()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return Optional.ofNullable(values.get("Id"))
                .filter(name -> name.matches("[a-z][a-z.-]+"))
                .map(name ->
                        new DaemonUnit(
                                name,
                                values.get("ActiveState") + "/" + values.get("SubState"),
                                !values.getOrDefault("MainPID", "0").equals("0"),
                                values.getOrDefault("InvocationID", ""),
                                !values.getOrDefault("NRestarts", "0").equals("0"),
                                values.getOrDefault("ExecMainStatus", "0"),
                                failedAtStart(values),
                                "masked".equals(values.get("LoadState"))));
    }

    private static boolean failedAtStart(Map<String, String> values) {
        long microseconds =
                Long.parseLong(values.getOrDefault("ExecMainExitTimestampMonotonic", "0"))
                        - Long.parseLong(
                                values.getOrDefault("ExecMainStartTimestampMonotonic", "0"));
        // With this result, systemd could not even prepare the process.
        if ("resources".equals(values.get("Result"))) {
            return true;
        }
        return EXITED.equals(values.get("ExecMainCode"))
                && !ORDERLY.contains(values.getOrDefault("ExecMainStatus", "0"))
                && Duration.of(microseconds, ChronoUnit.MICROS).compareTo(START_TIME) < 0;
    }

    /// Returns whether the main process has failed or was killed.
    public boolean hasFailed() {
        return !ORDERLY.contains(exitStatus);
    }

    /// Returns whether systemd has started the daemon again after a failure, or is about to.
    public boolean followsFailure() {
        return restarted || state.endsWith("/auto-restart");
    }

    public boolean isSnap() {
        return name.startsWith("snap.");
    }

    /// Returns the command that starts a daemon that does not run, also after failed starts.
    public String startCommand() {
        var start =
                "systemctl reset-failed %s; systemctl %s --no-block %s"
                        .formatted(
                                ShellWords.quoted(name.replace(".service", ".*")),
                                isSnap() ? "start" : "restart",
                                name);
        var companion = COMPANIONS.get(name);
        return companion == null
                ? start
                : start
                        + " && if systemctl -q is-enabled %1$s 2> /dev/null; then systemctl start --no-block %1$s; fi"
                                .formatted(companion);
    }

    /// Returns the command that restarts the daemon alone. The snap stops its instances on
    /// `restart`.
    public String restartCommand() {
        return "systemctl %s --no-block %s".formatted(isSnap() ? "reload" : "restart", name);
    }

    /// Returns the command that restarts a daemon that may hang. The snap's main process is a
    /// script, and older LXD ignores its signal until the start has finished.
    ///
    /// @param pid the daemon's own process
    public String forcedRestartCommand(Optional<Long> pid) {
        if (!isSnap()) {
            return forced(restartCommand());
        }
        // The reload waits for the end of the daemon, and systemd then starts the unit again.
        return pid.map(daemon ->
                        """
                        %2$s || exit
                        for second in $(seq 15); do [ -e /proc/%1$d ] || exit 0; sleep 1; done
                        [ "$(cat /proc/%1$d/comm)" != lxd ] || kill -KILL %1$d\
                        """
                                .formatted(daemon, restartCommand()))
                .orElseGet(this::restartCommand);
    }

    /// Returns the command that stops a daemon that may hang. Only the snap stops its instances.
    public String forcedStopCommand() {
        var stop = "systemctl stop --no-block " + name;
        return isSnap() ? stop : forced(stop);
    }

    /// Ends a daemon that outlasts a command by 15 s; Incus ignores SIGTERM while it waits for a
    /// quorum.
    private String forced(String command) {
        return """
        old=$(systemctl show -p MainPID %1$s) && %2$s || exit
        for second in $(seq 15); do [ "$(systemctl show -p MainPID %1$s)" = "$old" ] || exit 0; sleep 1; done
        systemctl kill --kill-who=main --signal=KILL %1$s || true\
        """
                .formatted(name, command);
    }
}
