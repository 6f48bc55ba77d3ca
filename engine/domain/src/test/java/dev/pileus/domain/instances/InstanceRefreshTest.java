package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.instances.lifecycle.InstanceRefresh;
import dev.pileus.domain.transfer.OneFileDifferences;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceRefreshTest {
    @TempDir Path folder;
    private TestServer server;
    private StoredInstance instance;
    private Path files;

    @BeforeEach
    void start() {
        server = TestServer.standalone(folder);
        instance = server.create("c1", Map.of());
        files = server.volumes.of(instance).path();
        OneFileDifferences.write(files, "precious");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void overwritesAStoppedInstance() throws InterruptedException {
        refresh(() -> {});

        assertThat(files.resolve("f")).hasContent("new");
    }

    @Test
    void leavesAProtectedInstance() {
        protect();

        assertUntouched("is protected", () -> {});
    }

    @Test
    void leavesAnInstanceThatIsProtectedDuringTheTransfer() {
        assertUntouched("is protected", this::protect);
    }

    @Test
    void leavesARunningInstance() {
        assertThat(server.change(instance, "start", false)).isEmpty();

        assertUntouched("must be stopped", () -> {});
    }

    private void protect() {
        server.set(instance, Map.of("security.protection.delete", "true"));
    }

    private void assertUntouched(String reason, Runnable meanwhile) {
        assertThatThrownBy(() -> refresh(meanwhile)).hasMessageContaining(reason);
        assertThat(files.resolve("f")).hasContent("precious");
        assertThat(server.pool.resolve("containers").toFile().list()).containsExactly("c1");
    }

    private void refresh(Runnable meanwhile) throws InterruptedException {
        var refresh =
                new InstanceRefresh(
                        server.database,
                        server.here,
                        server.operations,
                        server.events,
                        server.work,
                        server.runner,
                        server.volumes,
                        OneFileDifferences.pulls(server.database, server.here));
        refresh.refreshFromOutside(
                instance,
                Optional.empty(),
                false,
                (clone, _) -> {
                    OneFileDifferences.write(clone.mount(), "new");
                    meanwhile.run();
                });
    }
}
