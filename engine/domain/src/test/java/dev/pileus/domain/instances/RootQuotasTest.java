package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.Batch;
import dev.pileus.domain.storage.VolumeDriver;
import java.nio.file.Path;
import java.util.Map;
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
        var instance = create("c1", "1KiB");
        assertThat(quota(instance)).isEqualTo(1024);
        resize(instance, "2KiB");
        assertThat(quota(instance)).isEqualTo(2048);
        resize(instance, "");
        assertThat(quota(instance)).isZero();
    }

    @Test
    void keepsTheSumWithinTheProjectsLimit() {
        var instance = create("c1", "6KiB");
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.disk', '10KiB')")
                        .build());

        create("c2", "4KiB");
        assertThatThrownBy(() -> create("c3", "1KiB"))
                .hasMessageContaining(
                        "Reached maximum aggregate value \"10KiB\" for \"limits.disk\"");
        assertThatThrownBy(() -> resize(instance, "7KiB")).hasMessageContaining("Reached maximum");
        assertThatThrownBy(() -> resize(instance, ""))
                .hasMessageContaining("has no \"size\" config set");
        assertThat(quota(instance)).isEqualTo(6144);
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
