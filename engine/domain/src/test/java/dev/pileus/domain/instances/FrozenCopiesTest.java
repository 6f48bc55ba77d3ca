package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.storage.PlainFolders;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.transfer.Freezer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Copies of a running instance on a pool without copy-on-write.
class FrozenCopiesTest {
    @TempDir Path folder;
    private TestServer server;
    private final List<PowerState> whileCopied = new CopyOnWriteArrayList<>();
    private volatile boolean failing;

    @BeforeEach
    void start() {
        var folders =
                new PlainFolders() {
                    @Override
                    public void copy(Path from, Path to) {
                        if (from.endsWith("c1")) {
                            whileCopied.add(server.containers.power("c1"));
                        }
                        if (failing) {
                            throw new ApiException(500, "No space left");
                        }
                        super.copy(from, to);
                    }
                };
        server =
                new TestServer(
                        folder,
                        TestDatabase.standalone(folder),
                        ThisMember.standalone(),
                        PlainVolumes.in(folder, () -> folders));
        assertThat(server.change(server.create("c1", Map.of()), "start", false)).isEmpty();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void freezesTheSourceUnlessInconsistencyIsAllowed() {
        assertThat(copy("c2", false)).isEmpty();
        assertThat(copy("c3", true)).isEmpty();

        assertThat(whileCopied).containsExactly(PowerState.FROZEN, PowerState.RUNNING);
    }

    @Test
    void resumesTheSourceAfterAFailure() {
        failing = true;

        assertThat(copy("c2", false)).contains("No space left");

        assertThat(server.containers.power("c1")).isEqualTo(PowerState.RUNNING);
        assertThat(server.pool.resolve("containers").toFile().list()).containsExactly("c1");
    }

    @Test
    void leavesAPausedSourcePaused() {
        server.containers.freeze("c1");

        assertThat(copy("c2", false)).isEmpty();

        assertThat(server.containers.power("c1")).isEqualTo(PowerState.FROZEN);
    }

    @Test
    void failsAReadingIfAClientEndsItsPauseMeanwhile() {
        var instance = server.instances.find("default", "c1");
        assertThat(server.change(instance, "freeze", false)).isEmpty();
        Freezer.Reading resumed =
                () -> assertThat(server.change(instance, "unfreeze", false)).isEmpty();

        assertThatThrownBy(() -> server.freezer.of(instance).whileFrozen(resumed))
                .hasMessageContaining("has run while its files were read");

        assertThat(server.containers.power("c1")).isEqualTo(PowerState.RUNNING);
    }

    @Test
    void failsAReadingOfIdleFilesIfTheirWriterHasRun() {
        var instance = server.instances.find("default", "c1");
        assertThat(server.change(instance, "freeze", false)).isEmpty();
        Freezer.Reading resumedBriefly =
                () -> {
                    assertThat(server.change(instance, "unfreeze", false)).isEmpty();
                    assertThat(server.change(instance, "freeze", false)).isEmpty();
                };

        assertThatThrownBy(() -> server.freezer.of(instance).whileIdle(resumedBriefly))
                .hasMessageContaining("has run while its files were read");
    }

    @Test
    void recoveryResumesOnlyWhatADeadDaemonHasFrozen() throws InterruptedException {
        var instance = server.instances.find("default", "c1");
        var restarted = new InstanceFreezer(server.containers, server.volumes);

        server.freezer
                .of(instance)
                .whileFrozen(() -> {
                    server.freezer.recover(instance);
                    whileCopied.add(server.containers.power("c1"));
                    restarted.recover(instance);
                    whileCopied.add(server.containers.power("c1"));
                    server.containers.freeze("c1");
                });

        assertThat(whileCopied).containsExactly(PowerState.FROZEN, PowerState.RUNNING);
    }

    private String copy(String name, boolean allowInconsistent) {
        var wanted = TestServer.copy(name, "c1");
        var placed =
                server.creation
                        .place("default", wanted, "")
                        .allowingInconsistent(allowInconsistent);
        return server.end(server.creation.build(placed, wanted, new TestServer.NoWay())).err();
    }
}
