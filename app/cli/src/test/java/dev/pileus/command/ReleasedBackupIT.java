package dev.pileus.command;

import static dev.pileus.command.ReleasedBackup.client;
import static dev.pileus.command.ReleasedBackup.connect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealRestic;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The backups of releases still restore, and their schedules still run.
@RealIncus
class ReleasedBackupIT {
    @TempDir Path home;

    @ParameterizedTest
    @ValueSource(strings = {ReleasedBackup.PLAIN, ReleasedBackup.TAGGED})
    void restoresTheBackupAndRunsTheJob(String fixture) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var released = copy(fixture, cluster);

            released.backup("restore", connect(cluster), "--yes");

            assertDataRestored(cluster);
            var taken = runJob(released);
            assertThat(released.folder().resolve(taken + "/instances/shop/db.tar.gz"))
                    .isNotEmptyFile();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ReleasedBackup.WHOLE, ReleasedBackup.RESTIC})
    @RealRestic
    void restoresTheSettingsTooAndRunsTheJob(String fixture) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var released = copy(fixture, cluster);

            released.backup("restore", connect(cluster), "--settings", "--yes", "--acknowledge");

            assertDataRestored(cluster);
            assertThat(client(cluster, "config get user.site")).isEqualTo("tokyo");
            assertThat(client(cluster, "cluster get m1 user.rack")).isEqualTo("r7");
            assertThat(client(cluster, "config trust list -f csv -c nrp"))
                    .contains("laptop.crt,yes,shop");
            assertThat(client(cluster, "image list -f csv -c l")).contains("tiny");
            assertThat(released.read(runJob(released)).items())
                    .map(BackupItem::name)
                    .containsExactly("db", "rows");
        }
    }

    private ReleasedBackup copy(String fixture, RealCluster cluster) throws IOException {
        return ReleasedBackup.copyTo(
                fixture, home, cluster.socket("m1"), ReleasedBackup.memberCertificate(cluster));
    }

    private static void assertDataRestored(RealCluster cluster) {
        assertThat(client(cluster, "profile get small limits.processes")).isEqualTo("200");
        assertThat(client(cluster, "config get db user.note --project shop")).isEqualTo("kept");
        assertThat(client(cluster, "config device get db rows source --project shop"))
                .isEqualTo("rows");
        assertThat(client(cluster, "storage volume get default rows user.owner --project shop"))
                .isEqualTo("db");
        assertThat(ReleasedBackup.table(cluster)).hasContent("rows");
        assertThat(client(cluster, "file pull db/note - --project shop")).isEqualTo("second");
        client(cluster, "snapshot restore db before --project shop");
        assertThat(client(cluster, "file pull db/note - --project shop")).isEqualTo("first");
    }

    /// Returns the ID of the new backup.
    private static String runJob(ReleasedBackup released) throws IOException {
        ReleasedBackup.succeeded(released.run(released.job()));

        var runs = released.journal().required("runs");
        assertThat(runs.findValuesAsString("result")).containsExactly("COMPLETE", "COMPLETE");
        var taken = runs.required(0).required("backup").asString();
        assertThat(taken).isNotEqualTo(ReleasedBackup.ID);
        released.backup("verify", taken);
        released.backup("verify", ReleasedBackup.ID);
        return taken;
    }
}
