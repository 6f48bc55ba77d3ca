package dev.pileus.cli.init;

import dev.pileus.api.Certificate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.cli.init.Preseed.ClusterSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A preseed that joins a cluster. The pools, networks, profiles and other entities that it lists
/// are not created, since the member gets them from the cluster.
///
/// If the preseed has a `server_address`, they are ignored entirely, as Incus and LXD do. Otherwise
/// Pileus could format a disk, named as a pool's `source`, that those servers would leave
/// untouched.
///
/// A preseed without `server_address` has the form of LXD 3.0: its pools and networks supply the
/// member-specific keys.
record JoiningPreseed(Preseed preseed, ClusterSeed cluster) {
    /// Wraps a preseed that joins a cluster; returns empty for any other preseed.
    static Optional<JoiningPreseed> of(Preseed preseed) {
        return Optional.ofNullable(preseed.cluster())
                .filter(cluster -> cluster.enabled() && cluster.joins())
                .map(cluster -> new JoiningPreseed(preseed, cluster));
    }

    /// Returns the preseed to apply: the server's configuration and the join.
    Preseed reduced() {
        var keys = new ArrayList<>(cluster.memberConfig());
        if (listsOwnKeys()) {
            for (var pool : preseed.storagePools()) {
                var config = new TreeMap<>(pool.config());
                // Includes the pool's driver, so that the server can refuse keys that were written
                // for another driver.
                config.put("driver", pool.driver());
                add(keys, "storage-pool", pool.name(), config);
            }
            preseed.networks().forEach(seed -> add(keys, "network", seed.name(), seed.config()));
        }
        return Preseed.of(
                preseed.config(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                cluster.withMemberConfig(keys));
    }

    private boolean listsOwnKeys() {
        return cluster.serverAddress().isEmpty();
    }

    /// Adds the config of a pool or network to the member-specific keys, unless `member_config`
    /// already has keys for it. Mixing both could apply `source.wipe` from one section to the
    /// `source` from the other.
    private static void add(
            List<MemberConfigKey> keys, String entity, String name, Map<String, String> config) {
        if (keys.stream()
                .noneMatch(key -> key.entity().equals(entity) && key.name().equals(name))) {
            new TreeMap<>(config)
                    .forEach((key, value) -> {
                        if (!value.isEmpty()) {
                            keys.add(new MemberConfigKey(entity, name, key, value, ""));
                        }
                    });
        }
    }

    /// Returns the message that tells the user which pools, networks and other entities of the
    /// preseed a joining member does not set up; empty if the preseed lists none.
    String notice() {
        if (!preseed.hasObjects()) {
            return "";
        }
        var text =
                "A joining member gets these from the cluster, so the preseed does not set them up:\n"
                        + line("storage_pools", preseed.storagePools(), Preseed.PoolSeed::name)
                        + line(
                                "storage_volumes",
                                preseed.storageVolumes(),
                                Preseed.VolumeSeed::name)
                        + line("networks", preseed.networks(), Preseed.NetworkSeed::name)
                        + line("profiles", preseed.profiles(), Preseed.ProfileSeed::name)
                        + line("projects", preseed.projects(), Preseed.ProjectSeed::name)
                        + line("certificates", preseed.certificates(), Certificate::name)
                        + line("cluster_groups", preseed.clusterGroups(), Preseed.GroupSeed::name);
        if (preseed.storagePools().isEmpty() && preseed.networks().isEmpty()) {
            return text;
        }
        return text
                + (listsOwnKeys()
                        ? "Only their member-specific keys, such as source, are used, unless cluster.member_config has some.\n"
                        : "Member-specific keys, such as source, are read only from cluster.member_config.\n");
    }

    private static <T> String line(String section, List<T> seeds, Function<T, String> name) {
        return seeds.isEmpty()
                ? ""
                : seeds.stream()
                        .map(name)
                        .collect(Collectors.joining(", ", "  " + section + ": ", "\n"));
    }
}
