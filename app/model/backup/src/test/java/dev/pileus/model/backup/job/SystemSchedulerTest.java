package dev.pileus.model.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.model.backup.retention.ArchiveFixture;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Remark;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.IdentityFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.DayOfWeek;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

class SystemSchedulerTest {
    private static final String ODD = "/R&D 100% $HOME 東京";

    @Test
    void quotesForSystemd() {
        assertThat(text(OperatingSystem.LINUX, ODD))
                .contains(
                        "TimeoutStopSec=15min",
                        "ExecStart=nice \"/R&D 100%% $$HOME 東京\" backup",
                        "Environment=\"HOME=/R&D 100%% $HOME 東京\"",
                        "OnCalendar=Sun *-*-* 03:05:00",
                        "Persistent=true");
        assertThat(new SystemdTimer("job", Path.of("/a"), false).enable())
                .contains("systemctl --user enable job.timer", "loginctl enable-linger");
    }

    @Test
    void quotesForLaunchd() throws XPathExpressionException {
        var plist = text(OperatingSystem.MACOS, ODD).getBytes(UTF_8);

        assertThat(value(plist, "//array/string")).isEqualTo(ODD);
        assertThat(value(plist, "//key[.='Weekday']/following::integer")).isEqualTo("0");
    }

    @Test
    void quotesForWindows() throws XPathExpressionException {
        var task =
                text(OperatingSystem.WINDOWS, ODD)
                        .getBytes(new WindowsTask("job", Path.of("/a")).encoding());

        assertThat(value(task, "//*[name()='Arguments']"))
                .endsWith("/s /c \"\"" + ODD + "\" backup\"");
        assertThat(value(task, "//*[name()='StartBoundary']")).isEqualTo("2027-01-10T03:05:00");
    }

    @Test
    void refusesWhatCannotBeQuoted() {
        assertThatThrownBy(() -> text(OperatingSystem.WINDOWS, "C:\\%TEMP%"))
                .hasMessageContaining("unquotable");
        assertThatThrownBy(() -> text(OperatingSystem.LINUX, "/a\nb"))
                .hasMessageContaining("unquotable");
    }

    @Test
    void warnsOfWhatNeedsItsUser(@TempDir Path keys) throws IOException {
        var files = IdentityFiles.in(keys);
        files.save(new ClientCertificates(ArchiveFixture.CLOCK, new SecureRandom()).create("test"));
        var connection =
                new SavedConnection(
                        "prod",
                        List.of(Endpoint.parse("https://127.0.0.1:1")),
                        Optional.empty(),
                        new IdentityChoice.Files(files),
                        "");
        var access = new JobAccess("prod", Optional.empty(), Optional.empty());

        assertThat(access.cautions(connection, Route.DIRECT)).isEmpty();
        assertThat(access.cautions(Logins.using(connection), Route.parse("ssh://bastion")))
                .containsExactly(
                        Remark.caution("backupjob.unattended.login"),
                        Remark.caution("backupjob.unattended.ssh"));
        Files.writeString(
                files.key(),
                Files.readString(files.key())
                        .replaceAll("(EC )?PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));
        assertThat(access.cautions(connection, Route.DIRECT))
                .containsExactly(
                        Remark.danger("backupjob.unattended.passphrase", files.key().toString()));
    }

    private static String text(OperatingSystem system, String launcher) {
        return String.join(
                "",
                SystemScheduler.of(system, "1", Path.of(ODD))
                        .files(
                                new JobCommand(List.of(launcher, "backup"), Map.of("HOME", ODD)),
                                new BackupSchedule(
                                        BackupSchedule.parseTime("３：０５").orElseThrow(),
                                        Optional.of(DayOfWeek.SUNDAY)),
                                ArchiveFixture.NOW.atZone(ZoneOffset.UTC))
                        .values());
    }

    private static String value(byte[] xml, String path) throws XPathExpressionException {
        return XPathFactory.newInstance()
                .newXPath()
                .evaluate(path, new InputSource(new ByteArrayInputStream(xml)));
    }
}
