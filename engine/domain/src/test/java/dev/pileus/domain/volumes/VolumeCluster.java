package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.domain.Clock;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.storage.PlainFolders;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.transfer.OneFileDifferences;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Members that share a database, with the pools `p1` and `p2` on each.
public final class VolumeCluster implements AutoCloseable {
    /// What somebody else does meanwhile.
    Runnable whileCopying = () -> {};

    Runnable whileDeleting = () -> {};

    final Database database;
    private final Path folder;
    private final LocalPeers peers;
    private final Map<String, One> members = new TreeMap<>();

    /// One member's services.
    final class One {
        final VolumesService volumes;
        final VolumeCreation creation;
        final VolumeCopying copying;
        final VolumeRelocation relocation;
        final VolumeSnapshotsService snapshots;
        final CustomVolumes places;
        final VolumeSender sender;
        final VolumeRecovery recovery;
        final VolumeMoves moves;
        final CustomVolumeRefresh refresh;
        final Clock clock = new Clock();
        private final OperationsService operations;

        private final String member;

        private One(ThisMember here) {
            member = here.name();
            var pools = PlainVolumes.in(folder.resolve(here.name()), SlowFolders::new);
            places =
                    new CustomVolumes(
                            pool -> {
                                if (pool.equals("pending")) {
                                    throw new ApiException(
                                            400, "The pool is not created on this member");
                                }
                                return pools.volumes(pool);
                            },
                            PoolVolume::createCopyOf,
                            _ -> Freezer.NONE);
            var events = TestDatabase.silence();
            var tokens = new TokenOperations(here, events, clock, UUID::randomUUID);
            operations =
                    new OperationsService(database, here, events, clock, UUID::randomUUID, tokens);
            var work = new KeyedLocks();
            volumes = new VolumesService(database, here, places, work, events);
            sender = new VolumeSender(database, here, places, work);
            sender.answer(peers.handlers(here.name()));
            var incomplete = new IncompleteVolumes(database, here, places, work, events, clock);
            creation = new VolumeCreation(incomplete, places);
            copying =
                    new VolumeCopying(
                            database,
                            here,
                            incomplete,
                            places,
                            work,
                            sender,
                            peers.seenBy(here),
                            (_, _, _) -> {
                                throw new AssertionError("These pools are not copy-on-write");
                            },
                            operations);
            relocation =
                    new VolumeRelocation(
                            database, here, incomplete, places, work, operations, events);
            snapshots =
                    new VolumeSnapshotsService(
                            database,
                            here,
                            places,
                            work,
                            operations,
                            events,
                            clock.withZone(ZoneOffset.UTC));
            moves = new VolumeMoves(database);
            refresh =
                    new CustomVolumeRefresh(
                            database,
                            here,
                            operations,
                            events,
                            work,
                            places,
                            copying,
                            OneFileDifferences.pulls(database, here));
            refresh.offer();
            recovery = new VolumeRecovery(database, here, places, work, snapshots, clock);
        }

        Operation end(Operation operation) {
            return operations.await(operation.id(), Duration.ofSeconds(10));
        }

        Path path(StoredVolume volume) {
            return places.of(volume).path();
        }

        Path path(String pool, String project, String name) {
            return folder.resolve(member)
                    .resolve(pool)
                    .resolve("custom")
                    .resolve(project + "_" + name);
        }

        Path snapshot(StoredVolume volume, String name) {
            return PlainVolumes.snapshot(places.of(volume), name);
        }

        /// Writes something into a volume.
        void write(StoredVolume volume, String text) {
            try {
                Files.writeString(path(volume).resolve("f"), text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Others may do something while they are copied or deleted.
    private final class SlowFolders extends PlainFolders {
        @Override
        public void copy(Path from, Path to) {
            whileCopying.run();
            super.copy(from, to);
        }

        @Override
        public void unpack(InputStream stream, Path folder) {
            whileCopying.run();
            super.unpack(stream, folder);
        }

        @Override
        public void delete(Path... gone) {
            whileDeleting.run();
            super.delete(gone);
        }
    }

    VolumeCluster(Path folder, String... names) {
        this.folder = folder;
        database = TestDatabase.cluster(folder, names);
        peers = new LocalPeers(database, Set.of());
        for (var pool : new String[] {"p1", "p2"}) {
            run("INSERT INTO storage_pools (name, driver, state) VALUES (?, 'dir', 1)", pool);
        }
        run(
                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT p.id, n.id, 1 FROM storage_pools p, nodes n");
        for (var i = 0; i < names.length; i++) {
            members.put(names[i], new One(TestDatabase.member(i + 1, names[i])));
        }
    }

    void attach() {
        run("INSERT INTO profiles_devices (profile_id, name) VALUES (1, 'd')");
        for (var key : new String[][] {{"type", "disk"}, {"pool", "p1"}, {"source", "v"}}) {
            run(
                    "INSERT INTO profiles_devices_config (profile_device_id, key, value) SELECT id, ?, ? FROM profiles_devices",
                    key[0],
                    key[1]);
        }
    }

    One one(String name) {
        return Objects.requireNonNull(members.get(name));
    }

    void run(String sql, Object... arguments) {
        database.decide(reader -> new Decision<>(Batch.builder().run(sql, arguments).build(), sql));
    }

    /// What a client sends for a volume with nothing in it.
    public static NewVolume empty(String name) {
        return wanted(name, "custom", "filesystem", Map.of(), null);
    }

    // records of requests take null for what a client leaves out
    @SuppressWarnings("NullAway")
    static NewVolume wanted(
            String name,
            String type,
            String content,
            Map<String, String> config,
            NewVolume.@Nullable Source source) {
        return new NewVolume(name, type, content, "", config, source);
    }

    @Override
    public void close() {
        members.values().forEach(one -> one.operations.close());
        database.close();
    }
}
