package dev.pileus.command;

import static dev.pileus.command.ReleasedBackup.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The backup of a release still restores, and its schedule still runs.
@RealIncus
class ReleasedBackupIT {
    @Test
    void restoresTheBackupAndRunsTheJob(@TempDir Path home) throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            var socket = cluster.socket("m1");
            var released =
                    ReleasedBackup.copyTo(home, socket, ReleasedBackup.memberCertificate(cluster));

            released.backup("restore", "--connect=unix:" + socket, "--yes");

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

            ReleasedBackup.succeeded(released.run(released.job()));

            var runs = released.journal().required("runs");
            assertThat(runs.findValuesAsString("result")).containsExactly("COMPLETE", "COMPLETE");
            var taken = runs.required(0).required("backup").asString();
            assertThat(taken).isNotEqualTo(ReleasedBackup.ID);
            assertThat(released.folder().resolve(taken + "/instances/shop/db.tar.gz"))
                    .isNotEmptyFile();
            released.backup("verify", taken);
            released.backup("verify", ReleasedBackup.ID);
        }
    }
}
