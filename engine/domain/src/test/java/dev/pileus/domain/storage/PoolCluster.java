package dev.pileus.domain.storage;

import dev.pileus.database.Batch;
import dev.pileus.database.Decision;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.storage.StoragePoolsService.PoolUse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Services of several members that share one database and call each other directly.
final class PoolCluster {
    final LocalDatabase database;
    final Map<String, FolderDriver> hosts = new HashMap<>();
    final Set<String> down = new HashSet<>();
    private final Map<String, StoragePoolsService> services = new HashMap<>();

    PoolCluster(Path folder, PoolUse use, String... members) {
        database = TestDatabase.cluster(folder, members);
        var peers = new LocalPeers(database, down);
        for (var i = 0; i < members.length; i++) {
            var name = members[i];
            hosts.put(name, new FolderDriver("/" + name));
            services.put(
                    name,
                    new StoragePoolsService(
                            database,
                            TestDatabase.member(i + 1, name),
                            peers.seenBy(TestDatabase.member(i + 1, name)),
                            List.of(host(name)),
                            List.of(use),
                            TestDatabase.silence()));
            peers.handlers(name)
                    .on(
                            HostTask.class,
                            (task, stream) -> {
                                on(name).perform(task);
                                return new Done();
                            });
        }
    }

    StoragePoolsService on(String member) {
        return find(services, member);
    }

    FolderDriver host(String member) {
        return find(hosts, member);
    }

    private static <T> T find(Map<String, T> things, String member) {
        var thing = things.get(member);
        if (thing == null) {
            throw new IllegalArgumentException("no member " + member);
        }
        return thing;
    }

    /// A newcomer that has made its part of the pools already.
    void join(String name, StoragePoolsService leader, Map<String, Map<String, String>> config) {
        var id = services.size() + 1L;
        database.decide(reader ->
                new Decision<>(
                        Batch.builder()
                                .run(
                                        "INSERT INTO nodes (id, name, address) VALUES (?, ?, ?)",
                                        id,
                                        name,
                                        "127.0.0.1:" + (9000 + id))
                                .add(leader.join(reader, id, config))
                                .build(),
                        name));
    }
}
