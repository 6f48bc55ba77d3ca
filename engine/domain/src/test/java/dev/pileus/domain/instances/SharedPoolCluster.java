package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Warning;
import dev.pileus.database.Batch;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.storage.FakeSharedPool;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.warnings.WarningsService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The members `m1` to `m3` on one database, each with a pool `local`, and with the shared pools
/// `rbd` and `fs`.
public final class SharedPoolCluster implements AutoCloseable {
    public final FakeSharedPool rbd;
    public final FakeSharedPool fs;
    public final LocalDatabase database;
    public final WarningsService warnings;

    private final Clock clock = new Clock();
    private final Liveness liveness = new Liveness(clock, _ -> false);
    private final Set<String> away = ConcurrentHashMap.newKeySet();
    private final Map<String, SharedPoolMember> members = new TreeMap<>();

    public SharedPoolCluster(Path folder) {
        rbd = new FakeSharedPool(folder.resolve("rbd"), PoolFeature.INSTANCES);
        fs = new FakeSharedPool(folder.resolve("fs"), PoolFeature.MULTI_MOUNT);
        database = TestDatabase.cluster(folder, "m1", "m2", "m3");
        warnings = new WarningsService(database, clock, UUID::randomUUID, TestDatabase.silence());
        var peers = new LocalPeers(database, away);
        for (long id = 1; id <= 3; id++) {
            var here = TestDatabase.member(id, "m" + id);
            var own = folder.resolve(here.name());
            LocalPools pools =
                    pool ->
                            switch (pool) {
                                case "rbd" -> rbd.seenBy(here.id());
                                case "fs" -> fs.seenBy(here.id());
                                default -> PlainVolumes.in(own).volumes(pool);
                            };
            members.put(
                    here.name(),
                    new SharedPoolMember(
                            new TestServer(own, database, here, pools),
                            pools,
                            peers,
                            liveness,
                            warnings,
                            clock));
        }
        run(
                "INSERT INTO storage_pools (id, name, driver, state) VALUES (2, 'rbd', 'ceph', 1), (3, 'fs', 'cephfs', 1)");
        run(
                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT p.id, n.id, 1 FROM storage_pools p, nodes n WHERE p.id > 1");
        run("INSERT INTO config (key, value) VALUES ('cluster.healing_threshold', '30')");
    }

    public SharedPoolMember on(String member) {
        return Objects.requireNonNull(members.get(member));
    }

    /// Makes exactly these members unreachable, and lets more than a minute pass. Their containers
    /// go on.
    public void cutOff(String... names) {
        away.clear();
        away.addAll(List.of(names));
        pass(Duration.ofSeconds(61));
    }

    public void reconnect() {
        cutOff();
    }

    /// Advances the time; unreachable members count as silent for all of it.
    public void pass(Duration time) {
        clock.turn(time);
        liveness.told(
                away.stream()
                        .collect(
                                Collectors.toMap(
                                        name -> Long.valueOf(name.substring(1)), _ -> time)));
    }

    public StoredInstance instance(String name) {
        return database.read(reader -> Instances.known(reader, "default", name));
    }

    /// Returns the members on which a container of this name is up.
    public List<String> running(String name) {
        return members.keySet().stream().filter(member -> on(member).isUp(name)).toList();
    }

    /// Returns how often a container of this name was started, on all members.
    public long starts(String name) {
        return members.values().stream().mapToLong(member -> member.starts(name)).sum();
    }

    /// Returns the messages of the unresolved warnings.
    public String warned() {
        return warnings.list().stream()
                .filter(warning -> !warning.status().equals("resolved"))
                .map(Warning::lastMessage)
                .collect(Collectors.joining("\n"));
    }

    public void run(String sql) {
        assertThat(database.write(Batch.builder().run(sql).build()))
                .isInstanceOf(WriteOutcome.Applied.class);
    }

    @Override
    public void close() {
        members.values().forEach(SharedPoolMember::close);
        database.close();
    }
}
