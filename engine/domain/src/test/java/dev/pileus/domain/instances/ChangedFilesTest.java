package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.pileus.database.Batch;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.instances.files.FilesService;
import dev.pileus.domain.instances.power.HostedInstance;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is written into an instance that is on its way to another place.
class ChangedFilesTest {
    @TempDir Path folder;
    private TestServer server;
    private FilesService files;
    private HostedInstance guest;

    @BeforeEach
    void start() {
        server = TestServer.first(folder, "m1", "m2");
        var volumes = server.volumes;
        files =
                new FilesService(
                        server.containers,
                        (rootfs, pid) -> {
                            throw new IllegalStateException("nothing is opened");
                        },
                        server.database,
                        server.here,
                        server.work,
                        volumes,
                        TestDatabase.silence());
        var instance = server.create("c1", Map.of());
        guest = HostedInstance.of(instance, volumes.rootfs(instance));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void isConfirmedWhereTheInstanceStays() {
        assertThatCode(() -> files.confirm(guest)).doesNotThrowAnyException();
    }

    @Test
    void isRefusedWhenTheInstanceHasMoved() {
        server.database.write(
                Batch.builder().run("UPDATE instances SET node_id = 2 WHERE name = 'c1'").build());
        assertRefused(
                409,
                "The instance has moved, perhaps without this change: make it again",
                () -> files.confirm(guest));
    }
}
