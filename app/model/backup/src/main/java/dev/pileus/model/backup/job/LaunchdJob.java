package dev.pileus.model.backup.job;

import dev.pileus.base.ShellWords;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A launch agent of macOS.
record LaunchdJob(String label, Path folder) implements SystemScheduler {
    private static final String AGENTS = "~/Library/LaunchAgents/";
    private static final String DOMAIN = "gui/$(id -u)";

    @Override
    public Map<Path, String> files(JobCommand command, BackupSchedule schedule, ZonedDateTime now) {
        var log = string(folder.resolve("job.log").toString());
        return Map.of(
                file(),
                """
                <?xml version="1.0" encoding="UTF-8"?>
                <plist version="1.0">
                <dict>
                  <key>Label</key>%s
                  <key>ProgramArguments</key>
                  <array>
                    %s
                  </array>
                  <key>EnvironmentVariables</key>
                  <dict>
                    %s
                  </dict>
                  <key>StartCalendarInterval</key>
                  <dict>
                    %s<key>Hour</key><integer>%s</integer>
                    <key>Minute</key><integer>%s</integer>
                  </dict>
                  <key>StandardOutPath</key>%s
                  <key>StandardErrorPath</key>%s
                </dict>
                </plist>
                """
                        .formatted(
                                string(label),
                                command.words().stream()
                                        .map(LaunchdJob::string)
                                        .collect(Collectors.joining("\n    ")),
                                command.variables().entrySet().stream()
                                        .map(one ->
                                                "<key>"
                                                        + one.getKey()
                                                        + "</key>"
                                                        + string(one.getValue()))
                                        .collect(Collectors.joining("\n    ")),
                                schedule.day()
                                        .map(day ->
                                                "<key>Weekday</key><integer>"
                                                        + day.getValue() % 7
                                                        + "</integer>\n    ")
                                        .orElse(""),
                                schedule.time().getHour(),
                                schedule.time().getMinute(),
                                log,
                                log));
    }

    @Override
    public List<String> enable() {
        return List.of(
                "mkdir -p " + AGENTS,
                "cp " + ShellWords.quotedIfNeeded(file().toString()) + " " + AGENTS,
                launchctl("bootout") + " 2>/dev/null || true",
                "launchctl bootstrap " + DOMAIN + " " + AGENTS + label + ".plist");
    }

    @Override
    public String query() {
        return "cmp %s %s.plist && %s"
                .formatted(
                        ShellWords.quotedIfNeeded(file().toString()),
                        AGENTS + label,
                        launchctl("print"));
    }

    @Override
    public String trial() {
        return launchctl("kickstart");
    }

    @Override
    public List<String> disable() {
        return List.of(launchctl("bootout"), "rm " + AGENTS + label + ".plist");
    }

    @Override
    public Remark limits() {
        return Remark.neutral("backupjob.limits.launchd");
    }

    private String launchctl(String verb) {
        return "launchctl " + verb + " " + DOMAIN + "/" + label;
    }

    private Path file() {
        return folder.resolve(label + ".plist");
    }

    private static String string(String text) {
        return "<string>" + SystemScheduler.xml(text) + "</string>";
    }
}
