package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.Batch;
import dev.pileus.domain.quotas.SizeWarnings;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootQuotasTest {
    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO storage_pools (id, name, driver, state) VALUES (9, 'sized', 'btrfs', 1)")
                        .run(
                                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT 9, id, 1 FROM nodes")
                        .build());
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void followsTheSizeOfTheRootDisk() {
        var instance = create("c1", "1MiB");
        assertThat(quota(instance)).isEqualTo(1L << 20);
        resize(instance, "2MiB");
        assertThat(quota(instance)).isEqualTo(2L << 20);
        resize(instance, "");
        assertThat(quota(instance)).isZero();
    }

    @Test
    void keepsTheSumWithinTheProjectsLimit() {
        var instance = create("c1", "6MiB");
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.disk', '10MiB')")
                        .build());

        create("c2", "4MiB");
        assertThatThrownBy(() -> create("c3", "1MiB"))
                .hasMessageContaining(
                        "Reached maximum aggregate value \"10MiB\" for \"limits.disk\"");
        assertThatThrownBy(() -> resize(instance, "7MiB")).hasMessageContaining("Reached maximum");
        assertThatThrownBy(() -> resize(instance, ""))
                .hasMessageContaining("has no \"size\" config set");
        assertThatThrownBy(() -> resize(instance, "0")).hasMessageContaining("above 0");
        assertThat(quota(instance)).isEqualTo(6L << 20);
    }

    @Test
    void warnsOfASizeOnlyWhileItsPoolCannotEnforceIt() {
        var warnings =
                new WarningsService(server.database, server.clock, UUID::randomUUID, server.events);
        var sizes = new SizeWarnings(server.database, server.here, warnings);
        var root = new TreeMap<>(TestServer.ROOT.getOrDefault("root", Map.of()));
        root.put("size", "200MiB");
        create("enforced", "200MiB");
        var instance = server.create(TestServer.wanted("c1", Map.of(), Map.of("root", root)));
        sizes.reconcile();
        assertThat(warnings.list())
                .singleElement()
                .matches(warning -> warning.lastMessage().endsWith(": instance default/c1"));

        server.instances.update(instance, now -> now.withDevices(TestServer.ROOT));
        sizes.reconcile();
        assertThat(warnings.unresolved(WarningType.SIZE_IGNORED)).isEmpty();
    }

    @Test
    void refusesANewSizeWithoutAUnit() {
        var instance = create("c1", "0");

        assertThatThrownBy(() -> create("c2", "64")).hasMessageContaining("give a unit");
        assertThatThrownBy(() -> resize(instance, "1023KiB"))
                .hasMessageContaining("less than 1MiB");
        assertThatThrownBy(() -> server.create(TestServer.copy("c2", "c1", Map.of(), root("64"))))
                .hasMessageContaining("give a unit");
    }

    @Test
    void keepsATinySizeThatIsStored() {
        var instance = create("c1", "1MiB");
        server.database.write(
                Batch.builder()
                        .run("UPDATE instances_devices_config SET value = '64' WHERE key = 'size'")
                        .build());

        server.instances.update(instance, now -> now.withDevices(root("64")));

        assertThat(server.change(server.again(instance), "start", false)).isEmpty();
        assertThat(quota(server.create(TestServer.copy("c2", "c1", Map.of(), root("64")))))
                .isEqualTo(64);
    }

    private StoredInstance create(String name, String size) {
        return server.create(TestServer.wanted(name, Map.of(), root(size)));
    }

    private void resize(StoredInstance instance, String size) {
        server.instances.update(instance, now -> now.withDevices(root(size)));
    }

    private long quota(StoredInstance instance) {
        return server.volumes.of(instance).usage(VolumeDriver.CURRENT).total();
    }

    private static Map<String, Map<String, String>> root(String size) {
        return Map.of("root", Map.of("type", "disk", "path", "/", "pool", "sized", "size", size));
    }
}
