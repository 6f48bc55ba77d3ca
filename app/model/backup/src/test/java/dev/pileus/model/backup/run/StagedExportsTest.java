package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.client.ClientException;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.cluster.LxdStandIn;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StagedExportsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({"403, Forbidden, 0", "403, not authorized, 0", "500, database is locked, 1"})
    void aForbiddenSnapshotIsNoLeftover(int status, String text, int leftovers) throws Exception {
        try (var lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
                var client = lxd.client()) {
            var staged =
                    new StagedExports(
                            new BackupFolder(folder), client, "c", InstantSource.fixed(NOW));
            var name = staged.addSnapshot(ExportSource.instance("default", "db"));
            lxd.fail("/1.0/instances/db/snapshots", status, text);
            lxd.fail("/1.0/instances/db/snapshots/" + name, status, text);
            var snapshot = new NewSnapshot(name, false, NOW);

            assertThatThrownBy(() ->
                            staged.request(
                                    name,
                                    () -> client.instances().snapshot("default", "db", snapshot)))
                    .isInstanceOf(ClientException.class);

            assertThat(staged.clearAll()).isEqualTo(leftovers);
        }
    }
}
