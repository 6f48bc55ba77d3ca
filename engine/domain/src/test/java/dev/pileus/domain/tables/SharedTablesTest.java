package dev.pileus.domain.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Revision;
import dev.pileus.domain.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedTablesTest {
    private static final ConfigTable CONFIG = new ConfigTable("nodes_config", "node_id");

    private final LocalDatabase database;

    SharedTablesTest(@TempDir Path folder) {
        database = TestDatabase.cluster(folder, "m1", "m2");
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void replacesOnlyTheKeysOfOneOwner() {
        database.write(
                CONFIG.replace(1, Map.of("a", "1")).and(CONFIG.replace(2, Map.of("a", "2"))));
        database.write(CONFIG.replace(1, Map.of("b", "3")));

        assertThat(database.read(CONFIG::all))
                .isEqualTo(Map.of(1L, Map.of("b", "3"), 2L, Map.of("a", "2")));
    }

    @Test
    void insertsTheDevicesOfARowOfTheSameBatch() {
        var table = new DeviceTable("profiles_devices", "profile");
        var devices = Map.of("eth0", Map.of("type", "nic"), "root", Map.of("type", "disk"));
        var profile = Batch.one("INSERT INTO profiles (id, project_id, name) VALUES (7, 1, 'web')");
        var row = RowSelector.id(1).child("profiles", "project_id", "web");
        database.write(profile.and(table.insert(row, devices)));

        var stored = database.read(reader -> table.of(reader, "(?)", 7));
        assertThat(stored).isEqualTo(Map.of(7L, devices));
    }

    @Test
    void conflictsIfTheOwnerIsMissing() {
        var row = RowSelector.of("SELECT id FROM nodes WHERE name = ?", "m3");

        assertThat(database.write(CONFIG.insert(row, Map.of("a", "1"))))
                .isInstanceOf(WriteOutcome.Overtaken.class);
    }

    @Test
    void aGuardChangesNoRowAndConflictsAfterAnUpdateOrADeletion() {
        var old = database.read(reader -> Revision.of(reader, "nodes", "name", "m2")).orElseThrow();
        assertThat(database.write(old.unchanged())).isEqualTo(new WriteOutcome.Applied(List.of(0)));

        database.change(_ -> old.next());
        assertThat(database.write(old.unchanged())).isInstanceOf(WriteOutcome.Overtaken.class);

        var now = new Revision("nodes", old.id(), old.number() + 1);
        database.change(_ -> now.unchanged().and(now.delete()));
        assertThat(database.write(now.unchanged())).isInstanceOf(WriteOutcome.Overtaken.class);
    }

    @Test
    void anUpdateOutdatesItsRevision() {
        var revision =
                database.read(reader -> Revision.of(reader, "nodes", "name", "m2")).orElseThrow();
        database.change(_ -> revision.update("name = ?", "m3"));

        assertThat(database.write(revision.update("name = ?", "m4")))
                .isInstanceOf(WriteOutcome.Overtaken.class);
        assertThat(database.write(revision.delete())).isInstanceOf(WriteOutcome.Overtaken.class);
    }
}
