package dev.pileus.model.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.model.text.Remark;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

/// The job of one schedule, in the terms of an operating system's scheduler. Writes and runs
/// nothing.
interface SystemScheduler {
    /// Returns the job with the ID of a journal and schedule, whose files go into `folder`.
    static SystemScheduler of(OperatingSystem system, String id, Path folder) {
        return switch (system) {
            case LINUX ->
                    new SystemdTimer(
                            "pileus-backup-" + id,
                            folder,
                            "root".equals(System.getProperty("user.name")));
            case MACOS -> new LaunchdJob("dev.pileus.backup." + id, folder);
            case WINDOWS -> new WindowsTask("pileus-backup-" + id, folder);
        };
    }

    /// Returns the text of each file.
    Map<Path, String> files(JobCommand command, BackupSchedule schedule, ZonedDateTime now);

    default Charset encoding() {
        return UTF_8;
    }

    List<String> enable();

    /// Returns a command that succeeds only if the job is enabled and, where that can be told, is
    /// the one last written.
    String query();

    String trial();

    List<String> disable();

    /// Says what happens while the user is logged out or the computer is off.
    Remark limits();

    static String xml(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
