package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.domain.instances.lifecycle.Autostart;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AutostartTest {
    private final ApiException silentCeph = new ApiException(503, "Ceph does not answer");

    @TempDir Path folder;
    private TestServer server;
    private StoredInstance instance;
    private Autostart autostart;

    @BeforeEach
    void open() throws InterruptedException {
        server = TestServer.standalone(folder);
        instance =
                server.create(
                        "c1", Map.of("boot.autostart", "true", "boot.autostart.priority", "1"));
        server.create("c2", Map.of("boot.autostart", "true"));
        autostart = server.keeper.begin().getFirst();
    }

    @AfterEach
    void close() {
        server.close();
    }

    static Stream<RuntimeException> outages() {
        return Stream.of(
                new ApiException(503, "Ceph does not answer"),
                new NoLeaderException("no majority"));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void outlastsAnOutageAndStartsTheOthersMeanwhile(RuntimeException outage)
            throws InterruptedException {
        for (var i = 0; i < 5; i++) {
            assertThat(attemptWith(outage)).isFalse();
            assertThat(server.containers.up).containsOnlyKeys("c2");
        }

        assertThat(autostart.attempt()).isTrue();
        assertThat(server.containers.up).containsOnlyKeys("c1", "c2");
    }

    @Test
    void givesUpAfterThreeOtherFailures() throws InterruptedException {
        var broken = new ApiException(500, "The container failed to start");
        assertThat(attemptWith(silentCeph)).isFalse();
        assertThat(attemptWith(broken)).isFalse();
        assertThat(attemptWith(broken)).isFalse();
        assertThat(attemptWith(broken)).isTrue();
        assertThat(server.containers.up).containsOnlyKeys("c2");
    }

    @Test
    void leavesAnInstanceThatAClientHasStoppedMeanwhile() throws InterruptedException {
        assertThat(attemptWith(silentCeph)).isFalse();
        assertThat(server.change(instance, "start", false)).isEmpty();
        assertThat(server.change(instance, "stop", false)).isEmpty();

        assertThat(autostart.attempt()).isTrue();
        assertThat(server.containers.up).containsOnlyKeys("c2");
    }

    @Test
    void endsWhenTheMemberIsEvacuated() throws InterruptedException {
        assertThat(attemptWith(silentCeph)).isFalse();
        server.database.write(Batch.builder().run("UPDATE nodes SET state = 2").build());

        assertThat(autostart.attempt()).isTrue();
        assertThat(server.containers.up).doesNotContainKey("c1");
    }

    /// Makes an attempt in which the first start fails.
    private boolean attemptWith(RuntimeException failure) throws InterruptedException {
        server.containers.whileStarting =
                () -> {
                    server.containers.whileStarting = () -> {};
                    throw failure;
                };
        return autostart.attempt();
    }
}
