package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.domain.instances.creation.ImportedInstance;
import dev.pileus.domain.instances.creation.InstanceImport;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceImportTest {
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
    void blamesAMistypedPoolAndNotTheInstance() {
        assertThatThrownBy(() -> importInto("locl", Map.of()))
                .hasMessageStartingWith(
                        "Storage pool \"locl\" not found: choose another with --storage");
    }

    @Test
    void advisesToLeaveOutAKeyThatDoesNotFit() {
        assertThatThrownBy(() -> importInto("local", Map.of("limits.cpu", "x")))
                .hasMessageContaining("use --config KEY=");
    }

    private void importInto(String pool, Map<String, String> config) throws InterruptedException {
        var own = new InstanceUpdate("x86_64", config, Map.of(), false, List.of(), false, "", "");
        new InstanceImport(
                        server.database,
                        server.creation,
                        server.checks,
                        server.volumes,
                        new TestServer.NoWay())
                .create(
                        "default",
                        new ImportedInstance("c1", own, pool, "", List.of()),
                        "",
                        _ -> {},
                        Progress.NONE);
    }
}
