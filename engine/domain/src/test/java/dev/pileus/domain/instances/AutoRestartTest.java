package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AutoRestartTest {
    @TempDir Path folder;
    private TestServer server;
    private StoredInstance instance;

    @BeforeEach
    void launch() {
        server = TestServer.standalone(folder);
        instance = server.create("c1", Map.of("boot.autorestart", "true"));
        assertThat(server.change(instance, "start", false)).isEmpty();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void givesUpAfterTenRestartsWithinAMinute() throws InterruptedException {
        assertThat(comesBack()).isTrue();
        server.clock.turn(Duration.ofSeconds(61));
        for (var i = 0; i < 10; i++) {
            assertThat(comesBack()).isTrue();
        }
        assertThat(comesBack()).isFalse();
    }

    @Test
    void respectsAStop() throws InterruptedException {
        assertThat(server.change(instance, "stop", true)).isEmpty();
        assertThat(comesBack()).isFalse();
    }

    @Test
    void respectsAShutdownThatEndsAfterItsTimeout() throws InterruptedException {
        server.containers.stubborn.add("c1");
        assertThat(server.change(instance, "stop", false)).contains("did not end");
        assertThat(comesBack()).isFalse();
        assertThat(server.change(instance, "start", false)).isEmpty();
        assertThat(comesBack()).isTrue();
    }

    @Test
    void startsNothingOnAnEvacuatedMember() throws InterruptedException {
        server.database.write(Batch.builder().run("UPDATE nodes SET state = 2").build());
        assertThat(comesBack()).isFalse();
    }

    private boolean comesBack() throws InterruptedException {
        server.containers.up.clear();
        server.keeper.reconcile();
        return server.containers.up.containsKey("c1");
    }
}
