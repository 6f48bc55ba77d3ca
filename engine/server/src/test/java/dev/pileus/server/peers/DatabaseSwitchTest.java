package dev.pileus.server.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.database.Database.TableListener;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Schema;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that no state of the standalone server outlives the switch to a cluster's database.
class DatabaseSwitchTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir Path folder;

    @Test
    void waitsForARefreshOfTheAddresses() throws InterruptedException {
        var refreshing = new CompletableFuture<Boolean>();
        var released = new CompletableFuture<Boolean>();
        try (var local = openLocal()) {
            local.watch(
                    TableListener.of(
                            Set.of("raft_nodes"),
                            () -> {
                                refreshing.complete(true);
                                released.join();
                            }));
            try (var peers = open(local)) {
                assertThat(refreshing).succeedsWithin(PATIENCE);

                var switching = Thread.ofPlatform().start(() -> switchDatabase(peers));
                var waited = waitsForLock(switching);
                released.complete(true);
                switching.join();

                assertThat(waited).isTrue();
                assertThat(peers.book().holders()).isEmpty();
            }
        }
    }

    @Test
    void invalidatesCachesBeforeOtherThreadsGetTheNewDatabase() {
        var waited = new CompletableFuture<Boolean>();
        try (var local = openLocal();
                var peers = open(local)) {
            var database = peers.database();
            var reader = Thread.ofPlatform().unstarted(database::current);
            database.watch(
                    TableListener.of(
                            Set.of("nodes"),
                            () -> {
                                reader.start();
                                waited.complete(waitsForLock(reader));
                            }));

            switchDatabase(peers);

            assertThat(waited).isCompletedWithValue(true);
        }
    }

    private LocalDatabase openLocal() {
        return LocalDatabase.open(folder.resolve("local.db"), Schema.local());
    }

    private ClusterPeers open(LocalDatabase local) {
        var random = new SecureRandom();
        var own = ClusterIdentity.create("m2", List.of(), InstantSource.system(), random);
        return ClusterPeers.open(folder, folder, local, own, random);
    }

    private static void switchDatabase(ClusterPeers peers) {
        peers.database()
                .change(() -> {
                    peers.databases().folders().setAside();
                    peers.book().renew(List.of());
                    return peers.databases().join(2, UUID.randomUUID());
                });
    }

    /// Returns true once the thread waits for a read-write lock, or false once it has ended.
    private static boolean waitsForLock(Thread thread) {
        await().atMost(PATIENCE).until(() -> !thread.isAlive() || isParkedAtLock(thread));
        return thread.isAlive();
    }

    private static boolean isParkedAtLock(Thread thread) {
        var blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getNestHost() == ReentrantReadWriteLock.class;
    }
}
