package dev.pileus.cloud.plan;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Network;
import dev.pileus.api.Product;
import dev.pileus.api.StoragePool;
import dev.pileus.cloud.CephStatus;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.DaemonSetup;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Servers in memory that can form one cluster, with a log of what was changed.
public final class FakeLan {
    public final List<String> log = new CopyOnWriteArrayList<>();
    public final List<FakeHost> hosts = new CopyOnWriteArrayList<>();
    public final Map<String, Map<String, String>> members = new ConcurrentSkipListMap<>();
    public final Map<String, DaemonSetup.Definition> pools = new ConcurrentSkipListMap<>();
    public final Map<String, DaemonSetup.Definition> networks = new ConcurrentSkipListMap<>();
    public final Set<String> outOfQuorum = ConcurrentHashMap.newKeySet();
    public final List<CephStatus.Check> cephChecks = new CopyOnWriteArrayList<>();
    public final Set<String> tokens = ConcurrentHashMap.newKeySet();

    public String cephKey = "AQBzZWNyZXQ=";

    public FakeHost add(String name) {
        var host = new FakeHost(this, name, "192.0.2." + (11 + hosts.size()));
        hosts.add(host);
        return host;
    }

    public Survey survey() {
        return Survey.take(
                hosts.stream().map(FakeHost::found).toList(),
                Optional.empty(),
                InstantSource.fixed(FakeHost.NOW));
    }

    /// Surveys servers that are to be added to the cluster of the first one.
    public Survey surveyToAdd(FakeHost... added) {
        var first = hosts.getFirst();
        return Survey.take(
                Stream.of(added).map(FakeHost::found).toList(),
                Optional.of(new ExistingCluster(first.daemon(), _ -> first)),
                InstantSource.fixed(FakeHost.NOW));
    }

    ClusterFacts facts() {
        return new ClusterFacts(
                Product.PILEUS,
                "1.0",
                "",
                "cluster",
                hosts.stream()
                        .filter(host -> members.containsKey(host.name))
                        .map(host ->
                                new ClusterMember(
                                        host.name,
                                        "https://" + host.address + ":8443",
                                        true,
                                        "Online",
                                        "",
                                        "",
                                        List.of(),
                                        "",
                                        "",
                                        members.getOrDefault(host.name, Map.of()),
                                        List.of()))
                        .toList(),
                pools.values().stream()
                        .map(pool ->
                                new StoragePool(
                                        Map.of("ceph.osd.pool_name", "rbd", "cephfs.path", "fs"),
                                        "",
                                        pool.name(),
                                        pool.type(),
                                        List.of(),
                                        "Created",
                                        List.of()))
                        .toList(),
                networks.values().stream()
                        .map(net ->
                                new Network(
                                        net.config(),
                                        "",
                                        net.name(),
                                        net.type(),
                                        List.of(),
                                        true,
                                        "Created",
                                        List.of(),
                                        ""))
                        .toList(),
                List.of());
    }
}
