package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSource;
import dev.pileus.client.Endpoint;
import dev.pileus.model.backup.job.BackupAge;
import dev.pileus.model.backup.job.BackupJob;
import dev.pileus.model.backup.job.BackupSchedule;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.retention.RetentionPolicy;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window shows the journal of backups in Health, and in the plans that destroy data.
@RealIncus
@ExtendWith(Desktop.class)
class BackupAgeIT {
    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void showsAnOldBackup() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1));
                var window = new LiveConsole(settings)) {
            cluster.client("init", RealCluster.IMAGE, "web");
            cluster.client("init", RealCluster.IMAGE, "db");
            var saved =
                    new SavedConnection(
                            "prod",
                            List.of(new Endpoint.Unix(cluster.socket("m1"))),
                            Optional.empty(),
                            new IdentityChoice.Own(),
                            "");
            var connection = ((Opening.Opened) window.services().connector().open(saved)).cluster();
            window.show(connection);
            var job =
                    new BackupJob(
                            settings,
                            connection,
                            Clock.offset(Clock.systemUTC(), Duration.ofDays(-3)));
            job.journal()
                    .save(
                            BackupSetup.of(
                                    folder,
                                    BackupScope.EVERYTHING,
                                    RetentionPolicy.KEEP_ALL,
                                    BackupSchedule.NIGHTLY),
                            job.clock().instant());
            var plan =
                    job.journal()
                            .requireSetup()
                            .request()
                            .read(
                                    new Sources(
                                            connection,
                                            "",
                                            window.services().book(),
                                            window.services().connector(),
                                            job.clock()),
                                    ClusterImage.nothing());
            PlanRunner.of(connection).runOrThrow(plan, Consent.to(plan));
            cluster.client("delete", "db");
            cluster.client("init", RealCluster.IMAGE, "db");

            window.click("#nav-health");
            window.awaitSaid("The last complete backup is not current: 3 days ago");
            window.photographInAllLooks("backup-health");
            window.act(
                    "instance.delete",
                    new Entity.Several(
                            List.of(
                                    new Entity.Instance("default", "web"),
                                    new Entity.Instance("default", "db"))));
            window.awaitSaid("Last backup of web: 3 days ago");
            window.awaitSaid("No backup known on this computer holds db.");
            window.assertNothingCut("#plan-effects");
            window.photographInAllLooks("backup-age");
            assertNamesWhatIsDestroyed(window.image());
        }
    }

    private static void assertNamesWhatIsDestroyed(ClusterImage image) {
        var web = new InstanceKey("default", "web");
        Function<PlanRequest, String> age =
                request ->
                        BackupAge.of(
                                        Planner.plan(request, PlanFacts.of(image, "")),
                                        image,
                                        image.takenAt())
                                .toString();

        var rebuild =
                new CopyRequest.Rebuild(
                        web, InstanceSource.fingerprint(RealCluster.IMAGE), List.of());
        var pool = new Entity.StoragePool(image.definitions().pools().getFirst().name());

        assertThat(age.apply(new InstanceRequest.Revert(web, "snap0")))
                .contains("backupjob.plan.age");
        assertThat(age.apply(rebuild)).contains("backupjob.plan.age");
        assertThat(age.apply(new DefinitionChange.Delete(List.of(new Entity.Project("default")))))
                .contains("backupjob.plan.settings");
        assertThat(age.apply(new DefinitionChange.Delete(List.of(pool))))
                .contains("backupjob.plan.settings");
        assertThat(age.apply(new InstanceRequest.Rename(web, "www"))).isEqualTo("[]");
    }
}
