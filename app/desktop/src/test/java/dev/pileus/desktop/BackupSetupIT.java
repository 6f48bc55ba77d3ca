package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupRequest;
import dev.pileus.model.backup.job.BackupSchedule;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.SystemJob;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window adds a second schedule, whose folder has lost its backups.
@RealIncus
@ExtendWith(Desktop.class)
class BackupSetupIT {
    private static final String LAUNCHER = "pileus.door";

    @TempDir private Path settings;
    @TempDir private Path nas;
    @TempDir private Path offsite;

    @AfterEach
    void forgetTheLauncher() {
        System.clearProperty(LAUNCHER);
        System.clearProperty(SystemJob.SHELL);
    }

    @Test
    void addsASchedule() throws Exception {
        System.setProperty(LAUNCHER, "../../pileus");
        SampleBackups.standInForTheScheduler(settings);
        try (var cluster = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(settings)) {
            var saved =
                    new SavedConnection(
                            "prod",
                            List.of(new Endpoint.Unix(cluster.socket("m1"))),
                            Optional.empty(),
                            new IdentityChoice.Own(),
                            "");
            var connection = ((Opening.Opened) window.services().connector().open(saved)).cluster();
            var job = new BackupJob(settings, connection, Clock.systemUTC());
            job.schedule(
                    BackupSetup.of(
                            nas,
                            BackupScope.EVERYTHING,
                            RetentionPolicy.KEEP_ALL,
                            BackupSchedule.NIGHTLY));
            var plan =
                    new BackupRequest(
                                    new BackupSettings(offsite, BackupScope.EVERYTHING, ""),
                                    RetentionPolicy.KEEP_ALL)
                            .read(
                                    new Sources(
                                            connection,
                                            "",
                                            window.services().book(),
                                            window.services().connector(),
                                            job.clock()),
                                    ClusterImage.nothing());
            PlanRunner.of(connection).runOrThrow(plan, Consent.to(plan));
            Files.move(
                    Path.of(new BackupFolder(offsite).read("latest").location()),
                    offsite.resolve("away"));
            window.show(connection);
            window.click("#nav-backups");
            window.awaitSaid("every day at 02:00");

            window.click("#backups-setup");
            window.click("#backup-add");
            window.photographInAllLooks("backup-setup-choice");
            window.click("#wizard-next");
            window.type("#backup-folder", offsite.toString());
            window.click("#backup-consistency-pause");
            window.photographInAllLooks("backup-setup-target");
            window.click("#wizard-next");
            window.type("#backup-time", "4:15");
            window.click("#wizard-next");
            window.awaitSaid("has lost its backups");
            assertThat(job.journal().schedules()).hasSize(1);
            window.click("#wizard-remedy");
            window.awaitSaid("has 2 schedules");
            window.click("#wizard-cancel");

            window.awaitSaid("Also scheduled");
            window.awaitClickable("#backups-enable-2");
            window.awaitSaid("Off");
            window.photographInAllLooks("backup-setup-several");
            window.click("#backups-enable");
            window.awaitSaid("Due every day at 02:00");
            assertThat(job.systemJob("default").isEnabled()).hasValue(true);
            assertThat(job.journal().schedules())
                    .map(one -> one.setup().folder() + " " + one.setup().consistency().mode().id())
                    .containsExactly(nas + " auto", offsite + " pause");
        }
    }
}
