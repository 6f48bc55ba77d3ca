package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.database.Batch;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImpossibleScheduleTest {
    private static final String KEY = "snapshots.schedule";
    private static final String NEVER = "0 0 31 2 *";

    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void isRefusedWhenItIsSet() {
        assertThatThrownBy(() -> server.create("c1", Map.of(KEY, NEVER)))
                .hasMessageContaining("never has");
        var instance = server.create("c1", Map.of());

        assertThatThrownBy(() -> server.instances.update(instance, now -> with(now, KEY, NEVER)))
                .hasMessageContaining("never has");
    }

    @Test
    void blocksNothingOnceItIsStored() {
        var instance = server.create("c1", Map.of(KEY, "@daily"));
        server.database.write(
                Batch.builder()
                        .run("UPDATE instances_config SET value = ? WHERE key = ?", NEVER, KEY)
                        .build());

        server.instances.update(instance, now -> with(now, "user.a", "1"));

        assertThat(server.change(server.again(instance), "start", false)).isEmpty();
        assertThat(server.create(TestServer.copy("c2", "c1")).setting(KEY)).isEqualTo(NEVER);
        var repeating = TestServer.copy("c3", "c1", Map.of(KEY, NEVER), Map.of());
        assertThat(server.create(repeating).setting(KEY)).isEqualTo(NEVER);
    }

    @Test
    void isRefusedAsAnOverrideOfACopy() {
        server.create("c1", Map.of(KEY, "@daily"));

        assertThatThrownBy(() ->
                        server.create(TestServer.copy("c2", "c1", Map.of(KEY, NEVER), Map.of())))
                .hasMessageContaining("never has");
    }

    private static InstanceUpdate with(InstanceUpdate now, String key, String value) {
        var config = new HashMap<>(now.config());
        config.put(key, value);
        return now.withConfig(config);
    }
}
