package dev.pileus.domain.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.StorageVolume.VolumePost;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeQuotasTest {
    @TempDir Path folder;
    private VolumeCluster cluster;
    private VolumeCluster.One m1;

    @BeforeEach
    void open() {
        cluster = new VolumeCluster(folder, "m1");
        cluster.run(
                "INSERT INTO storage_pools (id, name, driver, state) VALUES (9, 'sized', 'btrfs', 1), (10, 'other', 'btrfs', 1)");
        cluster.run(
                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT p.id, n.id, 1 FROM storage_pools p, nodes n WHERE p.id >= 9");
        m1 = cluster.one("m1");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void refusesOnlyANewScheduleThatNeverComes() {
        var never = Map.of("snapshots.schedule", "0 0 31 2 *");
        var wanted = VolumeCluster.wanted("v", "custom", "", never, null);
        assertThatThrownBy(() -> m1.creation.create("sized", "default", wanted))
                .hasMessageContaining("never has");
        var plain = create("v", "");
        assertThatThrownBy(() -> m1.volumes.update(plain, _ -> new ConfigUpdate("", never)))
                .hasMessageContaining("never has");
        cluster.run(
                "INSERT INTO storage_pools_config (storage_pool_id, key, value) VALUES (9, 'volume.snapshots.schedule', '0 0 31 2 *')");

        var heir = create("w", "");
        m1.volumes.update(heir, now -> new ConfigUpdate("kept", now.config()));

        assertThat(heir.config()).containsAllEntriesOf(never);
    }

    @Test
    void newVolumesGetThePoolsDefaults() {
        cluster.run(
                "INSERT INTO storage_pools_config (storage_pool_id, key, value) VALUES (9, 'volume.size', '1MiB'), (9, 'volume.snapshots.pattern', 'auto%d')");

        var volume = create("v", "");
        m1.end(m1.snapshots.create(volume, new NewVolumeSnapshot("", "", null)));

        assertThat(quota(volume)).isEqualTo(1L << 20);
        assertThat(quota(create("w", "2MiB"))).isEqualTo(2L << 20);
        assertThat(m1.places.of(volume).snapshots()).containsExactly("auto0");
    }

    @Test
    void resizesWithinTheLimitOfThePool() {
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.disk.pool.sized', '4MiB')");
        var volume = create("v", "1MiB");
        m1.creation.create("p1", "default", VolumeCluster.empty("elsewhere"));

        resize(volume, "4MiB");
        assertThatThrownBy(() -> resize(volume, "5MiB")).hasMessageContaining("Reached maximum");
        assertThatThrownBy(() -> create("w", "1MiB")).hasMessageContaining("Reached maximum");

        assertThat(quota(volume)).isEqualTo(4L << 20);
    }

    @Test
    void aMovingVolumeCountsOnce() {
        var volume = create("v", "3MiB");
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.disk', '4MiB')");

        assertThat(
                        m1.end(
                                        m1.relocation.move(
                                                "default",
                                                volume,
                                                new VolumePost("w", "other", "", false)))
                                .err())
                .isEmpty();
    }

    @Test
    void aLimitRefusesOnlyNewVolumesInAPoolWithoutQuotas() {
        var sized = VolumeCluster.wanted("old", "custom", "", Map.of("size", "1MiB"), null);
        var old = m1.creation.create("p1", "default", sized);
        var enforced = create("v", "1MiB");
        cluster.run(
                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.disk.pool.p1', '4MiB')");

        resize(old, "2MiB");

        assertThatThrownBy(() -> m1.creation.create("p1", "default", VolumeCluster.empty("w")))
                .hasMessageContaining("cannot enforce \"limits.disk.pool.p1\"");
        assertThatThrownBy(() ->
                        m1.relocation.move(
                                "default", enforced, new VolumePost("v", "p1", "", false)))
                .hasMessageContaining("cannot enforce");
        m1.creation.create("p2", "default", VolumeCluster.empty("w"));
    }

    @Test
    void refusesOnlyANewSizeWithoutAUnit() {
        assertThatThrownBy(() -> create("v", "64")).hasMessageContaining("give a unit");
        var volume = create("v", "1MiB");
        assertThatThrownBy(() -> resize(volume, "64")).hasMessageContaining("give a unit");
        cluster.run("UPDATE storage_volumes_config SET value = '64' WHERE key = 'size'");

        m1.volumes.update(volume, now -> new ConfigUpdate("kept", now.config()));
    }

    private StoredVolume create(String name, String size) {
        return m1.creation.create(
                "sized",
                "default",
                VolumeCluster.wanted(name, "custom", "", Map.of("size", size), null));
    }

    private void resize(StoredVolume volume, String size) {
        m1.volumes.update(volume, _ -> new ConfigUpdate("", Map.of("size", size)));
    }

    private long quota(StoredVolume volume) {
        return Objects.requireNonNull(m1.volumes.state(volume).usage()).total();
    }
}
