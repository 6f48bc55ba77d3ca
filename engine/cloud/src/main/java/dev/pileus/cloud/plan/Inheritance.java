package dev.pileus.cloud.plan;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.StoragePool;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.ClusterFacts;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Derives a joining server's configuration from the existing cluster's pools and networks.
final class Inheritance {
    private static final String POOL = "storage-pool";
    private static final String PARENT = "parent";

    private Inheritance() {}

    /// Returns a set-up spec without members, with the existing cluster's local driver, Ceph
    /// settings and network.
    static CloudSpec spec(String id, Survey.Target target) {
        var facts = target.facts();
        boolean cephfs = facts.pools().stream().anyMatch(pool -> pool.driver().equals("cephfs"));
        var ceph =
                target.ceph()
                        .map(Survey.ManagedCeph::access)
                        .map(access ->
                                new CloudSpec.Ceph(
                                        cephfs,
                                        access.publicNetwork(),
                                        access.internalNetwork(),
                                        0));
        return new CloudSpec(
                id,
                List.of(),
                localPool(facts).map(StoragePool::driver).orElse(""),
                ceph,
                network(facts));
    }

    /// Returns the pool that gets the new member's local disk: `local`, or the only local one.
    static Optional<StoragePool> localPool(ClusterFacts facts) {
        var pools = facts.pools().stream().filter(pool -> !pool.isShared()).toList();
        return pools.stream()
                .filter(pool -> pools.size() == 1 || pool.name().equals(CloudSpec.LOCAL_POOL))
                .findFirst();
    }

    /// Returns the member-specific pool and network config keys with which a server joins the
    /// cluster.
    ///
    /// @param local its keys for the local pool
    static List<MemberConfigKey> memberConfig(
            ClusterFacts facts, CloudSpec.Member member, Map<String, String> local) {
        var config = new ArrayList<MemberConfigKey>();
        localPool(facts)
                .ifPresent(pool ->
                        local.forEach((key, value) ->
                                config.add(
                                        new MemberConfigKey(POOL, pool.name(), key, value, ""))));
        for (var pool : facts.pools()) {
            cephSource(pool)
                    .ifPresent(source ->
                            config.add(
                                    new MemberConfigKey(POOL, pool.name(), "source", source, "")));
        }
        parents(facts)
                .forEach(key ->
                        config.add(
                                new MemberConfigKey(
                                        key.entity(), key.name(), PARENT, member.uplink(), "")));
        return config;
    }

    /// Returns warnings about member config that the set-up's choices do not cover: further storage
    /// pools, or several networks that need a parent interface.
    static List<Notice> cautions(ClusterFacts facts) {
        var local = localPool(facts).map(StoragePool::name);
        var others =
                facts.pools().stream()
                        .filter(pool -> !local.equals(Optional.of(pool.name())))
                        .filter(pool -> cephSource(pool).isEmpty() || !facts.hasManagedCeph())
                        .map(StoragePool::name)
                        .toList();
        var cautions = new ArrayList<Notice>();
        if (!others.isEmpty()) {
            cautions.add(Notice.warning("plan.add.otherPools", NameList.some(others)));
        }
        if (parents(facts).size() > 1) {
            cautions.add(
                    Notice.warning(
                            "plan.add.oneParent",
                            NameList.some(
                                    parents(facts).stream().map(MemberConfigKey::name).toList())));
        }
        return cautions;
    }

    private static Optional<String> cephSource(StoragePool pool) {
        return switch (pool.driver()) {
            case "ceph" -> Optional.ofNullable(pool.config().get("ceph.osd.pool_name"));
            case "cephfs" -> Optional.ofNullable(pool.config().get("cephfs.path"));
            default -> Optional.empty();
        };
    }

    private static CloudSpec.Network network(ClusterFacts facts) {
        if (!parents(facts).isEmpty()) {
            return new CloudSpec.Network(CloudSpec.Network.Kind.MACVLAN, "");
        }
        return facts.networks().stream()
                .filter(network -> network.type().equals("bridge"))
                .map(network ->
                        network.config().getOrDefault("bridge.mode", "").equals("fan")
                                ? new CloudSpec.Network(
                                        CloudSpec.Network.Kind.FAN,
                                        network.config().getOrDefault("fan.underlay_subnet", ""))
                                : new CloudSpec.Network(CloudSpec.Network.Kind.BRIDGE, ""))
                .min(Comparator.comparing(CloudSpec.Network::kind))
                .orElse(CloudSpec.Network.NONE);
    }

    private static List<MemberConfigKey> parents(ClusterFacts facts) {
        return facts.memberConfig().stream().filter(key -> key.key().equals(PARENT)).toList();
    }
}
