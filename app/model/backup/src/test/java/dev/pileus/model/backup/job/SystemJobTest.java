package dev.pileus.model.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Enables a user's timer in a temporary home, with stand-ins for systemd's programs.
class SystemJobTest {
    @TempDir private Path home;
    private SystemJob job;

    @BeforeEach
    void standIn() throws IOException {
        var shell =
                script(
                        "shell",
                        "export HOME='%1$s' PATH='%1$s':/usr/bin:/bin; exec /bin/sh \"$@\""
                                .formatted(home));
        System.setProperty(SystemJob.SHELL, shell.toString());
        script("systemctl", "case $2 in is-*) test -e ~/restart;; *) touch ~/$2;; esac");
        script("loginctl", "");
        Files.writeString(home.resolve("job.service"), "service");
        Files.writeString(home.resolve("job.timer"), "02:00");
        job = new SystemJob(new SystemdTimer("job", home, false));
    }

    @AfterEach
    void forgetTheShell() {
        System.clearProperty(SystemJob.SHELL);
    }

    @Test
    void isEnabledOnlyWithTheFilesLastWritten() throws Exception {
        assertThat(job.isEnabled()).hasValue(false);
        job.enable();
        assertThat(job.isEnabled()).hasValue(true);
        Files.writeString(home.resolve("job.timer"), "03:00");
        assertThat(job.isEnabled()).hasValue(false);
    }

    @Test
    void namesTheCommandThatFails() throws IOException {
        script("systemctl", "echo no bus >&2; exit 1");

        assertThatThrownBy(job::enable)
                .hasMessageContaining("systemctl --user enable job.timer")
                .hasMessageContaining("no bus");
    }

    @Test
    void isNotCalledOffWhereTheSchedulerCannotBeAsked() throws Exception {
        job.enable();
        script("systemctl", "echo 'Failed to connect to bus: No medium found' >&2; exit 1");

        assertThat(job.isEnabled()).isEmpty();
    }

    private Path script(String name, String text) throws IOException {
        var file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }
}
