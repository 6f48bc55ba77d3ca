package dev.pileus.domain.networks;

import static java.util.Objects.requireNonNull;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network.NewNetwork;
import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.definitions.Definition.HostTask;
import dev.pileus.domain.networks.NetworksService.NetworkUse;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.NoPeers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.profiles.ProfileReferences;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// A [NetworksService] on a fake host, alone or as one of two members.
abstract class NetworksFixture {
    static final String HERE = "default";

    final FakeDriver bridges = new FakeDriver();

    @TempDir Path folder;
    @Nullable LocalDatabase database;

    @AfterEach
    void close() {
        if (database != null) {
            database.close();
        }
    }

    NetworkHost host(NetworksService networks, List<StaticLease> leases) {
        return new NetworkHost(
                networks, new NetworkLeases(networks, new NoPeers(), new FakeNics(leases)));
    }

    NetworksService standalone() {
        return service(TestDatabase.standalone(folder), ThisMember.standalone());
    }

    NetworksService cluster() {
        return service(TestDatabase.cluster(folder, "m1", "m2"), TestDatabase.member(1, "m1"));
    }

    private NetworksService service(LocalDatabase opened, ThisMember self) {
        database = opened;
        return service(opened, self, others(opened, self), List.of(new ProfileReferences()));
    }

    static void create(NetworksService networks, String name, Map<String, String> config) {
        networks.create(HERE, new NewNetwork(name, "", "", config));
    }

    /// Gives all networks a global key without validation, as an earlier release may have.
    void store(String key, String value) {
        requireNonNull(database)
                .write(
                        Batch.builder()
                                .run("DELETE FROM networks_config WHERE key = ?", key)
                                .run(
                                        "INSERT INTO networks_config (network_id, key, value) SELECT id, ?, ? FROM networks",
                                        key,
                                        value)
                                .build());
    }

    static UnaryOperator<ConfigUpdate> set(String key, String value) {
        return present -> {
            var config = new TreeMap<>(present.config());
            config.put(key, value);
            return new ConfigUpdate(present.description(), config);
        };
    }

    static NewNetwork network(Map<String, String> config) {
        return new NewNetwork("nn", "bridge", "", config);
    }

    /// The other member does what it is asked to.
    private Peers others(LocalDatabase opened, ThisMember self) {
        var peers = new LocalPeers(opened, Set.of());
        var other = service(opened, TestDatabase.member(2, "m2"), new NoPeers(), List.of());
        peers.handlers("m2")
                .on(
                        HostTask.class,
                        (task, stream) -> {
                            other.perform(task);
                            return new Done();
                        });
        other.answer(peers.handlers("m2"));
        return peers.seenBy(self);
    }

    private NetworksService service(
            LocalDatabase opened, ThisMember self, Peers peers, List<NetworkUse> uses) {
        return new NetworksService(
                opened,
                self,
                peers,
                bridges.host(),
                List.of(bridges),
                new Random(7),
                uses,
                TestDatabase.silence());
    }
}
