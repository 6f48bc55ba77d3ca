package dev.pileus.model.backup.job;

import dev.pileus.base.ShellWords;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// A service and its timer.
///
/// @param system whether they are for the system's manager rather than the user's
record SystemdTimer(String name, Path folder, boolean system) implements SystemScheduler {
    /// Starts the launcher through `nice`, also since systemd refuses quotes in a program's own
    /// path. The long stop lets the watchdog of a killed run give its instances back.
    @Override
    public Map<Path, String> files(JobCommand command, BackupSchedule schedule, ZonedDateTime now) {
        var service =
                """
                [Unit]
                Description=Pileus backup of a cluster
                After=network-online.target remote-fs.target

                [Service]
                Type=oneshot
                TimeoutStopSec=15min
                %s
                ExecStart=nice %s
                """
                        .formatted(
                                command.variables().entrySet().stream()
                                        .map(one ->
                                                "Environment="
                                                        + quoted(
                                                                one.getKey()
                                                                        + "="
                                                                        + one.getValue()))
                                        .collect(Collectors.joining("\n")),
                                command.words().stream()
                                        .map(word -> quoted(word).replace("$", "$$"))
                                        .collect(Collectors.joining(" ")));
        var timer =
                """
                [Unit]
                Description=Schedule of a Pileus backup

                [Timer]
                OnCalendar=%s*-*-* %s:00
                Persistent=true

                [Install]
                WantedBy=timers.target
                """
                        .formatted(
                                schedule.day()
                                        .map(day ->
                                                day.getDisplayName(TextStyle.SHORT, Locale.ENGLISH)
                                                        + " ")
                                        .orElse(""),
                                schedule.time());
        return Map.of(file(".service"), service, file(".timer"), timer);
    }

    /// Copies the units, since the manager may start before a linked file's disk is mounted.
    @Override
    public List<String> enable() {
        var commands =
                new ArrayList<>(
                        List.of(
                                "install -D -m 600 -t %s %s.*"
                                        .formatted(
                                                units(),
                                                ShellWords.quotedIfNeeded(file("").toString())),
                                systemctl("enable", ".timer"),
                                systemctl("restart", ".timer")));
        if (!system) {
            commands.add("loginctl enable-linger");
        }
        return commands;
    }

    @Override
    public String query() {
        return String.join(
                " && ",
                installed(".service"),
                installed(".timer"),
                systemctl("is-enabled", ".timer"),
                systemctl("is-active", ".timer"));
    }

    private String installed(String suffix) {
        return "cmp %s %s/%s"
                .formatted(
                        ShellWords.quotedIfNeeded(file(suffix).toString()), units(), name + suffix);
    }

    @Override
    public String trial() {
        return systemctl("start", ".service");
    }

    @Override
    public List<String> disable() {
        return List.of(systemctl("disable --now", ".timer"), "rm %s/%s.*".formatted(units(), name));
    }

    @Override
    public Remark limits() {
        return Remark.neutral(system ? "backupjob.limits.system" : "backupjob.limits.user");
    }

    private String units() {
        return system ? "/etc/systemd/system" : "~/.config/systemd/user";
    }

    private String systemctl(String verb, String suffix) {
        return (system ? "systemctl " : "systemctl --user ") + verb + " " + name + suffix;
    }

    private Path file(String suffix) {
        return folder.resolve(name + suffix);
    }

    private static String quoted(String text) {
        return text.matches("[\\w./:=-]+")
                ? text
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("%", "%%") + '"';
    }
}
