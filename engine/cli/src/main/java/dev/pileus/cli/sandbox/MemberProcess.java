package dev.pileus.cli.sandbox;

import dev.pileus.base.Retry;
import dev.pileus.base.ThisSystem;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.DaemonLock;
import dev.pileus.cli.sandbox.SandboxFolder.SandboxMember;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Controls the daemon process of a sandbox member. The PID and start time are stored in the
/// member's directory, so that a later command finds the process and detects a reused PID.
final class MemberProcess {
    private static final Path SESSION = Path.of("/usr/bin/setsid");

    /// A shell wrapper that restarts the daemon after it runs out of memory
    /// (`-XX:+ExitOnOutOfMemoryError`), as a service manager would. Any other exit ends the
    /// wrapper.
    private static final List<String> SUPERVISOR =
            List.of(
                    "/bin/sh",
                    "-c",
                    """
                    while :; do
                        "$@" & daemon=$!
                        trap 'kill $daemon' TERM
                        while kill -0 $daemon 2> /dev/null; do wait $daemon; code=$?; done
                        [ $code = 3 ] || exit $code
                        echo 'The daemon ran out of memory, and is started again'
                    done
                    """,
                    "pileus-sandbox");

    /// A shell wrapper for macOS, which lacks `setsid`. Windows needs none: Java gives a process
    /// with redirected streams a hidden console of its own.
    private static final List<String> IGNORING_TERMINAL =
            List.of("/bin/sh", "-c", "trap '' HUP INT TSTP; exec \"$@\"", "pileus-sandbox");

    private static final int LINES = 12;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final SandboxMember member;

    MemberProcess(SandboxMember member) {
        this.member = member;
    }

    /// Returns the daemon's process, or empty if it is not running.
    Optional<ProcessHandle> handle() {
        try {
            if (!Files.exists(note())) {
                return Optional.empty();
            }
            var noted = Files.readString(note()).strip();
            return ProcessHandle.of(Long.parseLong(noted.split(" ", 2)[0]))
                    .filter(process -> noted.equals(identity(process)));
        } catch (IOException | NumberFormatException e) {
            throw new CommandException("cannot read " + note() + ": " + e.getMessage(), e);
        }
    }

    /// Returns whether the member's daemon runs. Checks the daemon lock besides the recorded PID,
    /// since another release or a user may have started it.
    boolean isRunning() {
        return handle().isPresent()
                || (Files.exists(member.folder().resolve("daemon.lock"))
                        && DaemonLock.isHeld(member.folder()));
    }

    /// Starts the daemon in a new session, so that Ctrl-C in the terminal does not reach it.
    ///
    /// @param program makes the command line of a daemon from its state directory
    void start(Function<Path, List<String>> program) {
        var command = new ArrayList<String>();
        if (ThisSystem.isLinux() && Files.isExecutable(SESSION)) {
            command.add(SESSION.toString());
            command.addAll(SUPERVISOR);
        } else if (!ThisSystem.isLinux() && !ThisSystem.isWindows()) {
            command.addAll(IGNORING_TERMINAL);
        }
        command.addAll(program.apply(member.folder()));
        try {
            var process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(member.log().toFile()))
                            .redirectInput(
                                    ProcessBuilder.Redirect.from(
                                            ProcessBuilder.Redirect.DISCARD.file()))
                            .start();
            Files.writeString(note(), identity(process.toHandle()) + System.lineSeparator());
        } catch (IOException e) {
            throw new CommandException("cannot start " + member.name() + ": " + e.getMessage(), e);
        }
    }

    /// Shuts down the daemon and its instances, and waits for the process to exit.
    void stop(Duration timeout) {
        if (isRunning()) {
            askToEnd();
            if (!Retry.every(POLL_INTERVAL).within(timeout).until(() -> !isRunning())) {
                throw new CommandException(
                        "%s%s did not stop within %d s; its log is %s"
                                .formatted(
                                        member.name(),
                                        handle().map(it -> " (pid " + it.pid() + ")").orElse(""),
                                        timeout.toSeconds(),
                                        member.log()));
            }
        }
        try {
            Files.deleteIfExists(note());
        } catch (IOException e) {
            throw new CommandException("cannot delete " + note() + ": " + e.getMessage(), e);
        }
    }

    /// Requests a shutdown. Falls back to SIGTERM, which leaves the instances running.
    private void askToEnd() {
        try (var client = ServerClient.open(ClientSettings.unix(member.socket()))) {
            client.internal().shutdown(true);
        } catch (ClientException silent) {
            handle().ifPresent(ProcessHandle::destroy);
        }
    }

    /// Returns the last lines of the daemon's log, for an error message.
    String logTail() {
        try {
            var lines = Files.readAllLines(member.log(), StandardCharsets.UTF_8);
            return String.join(
                    System.lineSeparator(),
                    lines.subList(Math.max(0, lines.size() - LINES), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    private Path note() {
        return member.folder().resolve("daemon.pid");
    }

    /// Returns the PID and start time, or only the PID if the process has exited. On Linux, uses
    /// clock ticks since boot: Java's start instant shifts whenever the system clock is set.
    private static String identity(ProcessHandle process) {
        var status = Path.of("/proc", Long.toString(process.pid()), "stat");
        try {
            var started =
                    ThisSystem.isLinux() && Files.isDirectory(Path.of("/proc/self"))
                            ? startTime(Files.readString(status))
                            : process.info().startInstant().map(Instant::toString).orElse("");
            return process.pid() + " " + started;
        } catch (IOException ended) {
            return Long.toString(process.pid());
        }
    }

    /// Returns the 22nd field of `/proc/PID/stat`; the second, the command name in parentheses, may
    /// contain spaces. Returns an empty string for a zombie, since many containers never reap them.
    private static String startTime(String status) {
        var fields = status.substring(status.lastIndexOf(')')).split(" ", -1);
        return fields[1].equals("Z") ? "" : fields[20];
    }
}
