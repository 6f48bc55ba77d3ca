package dev.pileus.model.hosts.services;

import dev.pileus.api.Network;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.HostSettingsFile;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What the administrator has stated about the hosts of a cluster, as an observation.
///
/// @param elsewhere what runs on other hosts than the members', by the names of [#subjects]
/// @param gate a command that exits with 0 if its host may go down; blank for none
/// @param unread why the saved statements cannot be used, which may hide a gate command
public record HostStatements(Set<String> elsewhere, String gate, Optional<Phrase> unread) {
    public static final HostStatements NONE = new HostStatements(Set.of(), "", Optional.empty());

    /// The key of a pool that states, for all consoles, that no member serves its storage.
    public static final String POOL_KEY = "user.pileus.elsewhere";

    static final String CEPH = "ceph";
    static final String OVN = "ovn";

    private static final Set<String> LOCAL_DRIVERS = Set.of("dir", "btrfs", "lvm", "zfs");
    private static final Set<String> CEPH_DRIVERS = Set.of("ceph", "cephfs", "cephobject");
    private static final Set<String> LOCAL_NETWORKS =
            Set.of("bridge", "macvlan", "sriov", "physical");

    public HostStatements {
        elsewhere = Set.copyOf(elsewhere);
    }

    /// Reads the saved statements. A file that may hold a gate command is never passed over.
    public static HostStatements read(HostSettingsFile file) {
        try {
            var saved = file.read();
            if (saved.isPresent()) {
                return new HostStatements(
                        saved.get().elsewhere(), saved.get().gate(), Optional.empty());
            }
            var earlier =
                    file.earlierGate()
                            .<Phrase>map(old -> Phrase.of("services.file.earlier", old.toString()));
            return new HostStatements(Set.of(), "", earlier);
        } catch (RefusedException unusable) {
            return new HostStatements(
                    Set.of(), "", Optional.of(unusable.remarks().getFirst().headline()));
        }
    }

    static HostStatements in(ClusterImage image) {
        return image.observations().get(HostStatements.class).orElse(NONE);
    }

    /// Returns what the pools and networks use that is not known to be local: `ceph`, `ceph:NAME`
    /// for a Ceph of another name, `ovn`, or any other driver or type.
    public static List<String> subjects(ClusterImage image) {
        return subjects(image, _ -> true);
    }

    /// Returns the [#subjects] that are not stated to run elsewhere.
    static List<String> onMembers(ClusterImage image) {
        var stated = in(image).elsewhere();
        return subjects(image, pool -> !"true".equals(pool.config().get(POOL_KEY))).stream()
                .filter(one -> !stated.contains(one))
                .toList();
    }

    private static List<String> subjects(ClusterImage image, Predicate<StoragePool> counted) {
        var pools =
                image.definitions().pools().stream()
                        .filter(counted)
                        .filter(pool -> !LOCAL_DRIVERS.contains(pool.driver()))
                        .map(HostStatements::subject)
                        .distinct()
                        .filter(one ->
                                !one.equals(CEPH)
                                        || image.members().stream()
                                                .noneMatch(MemberImage::hasManagedCeph));
        var networks =
                image.definitions().networks().stream()
                        .map(Network::type)
                        .filter(type -> !LOCAL_NETWORKS.contains(type));
        return Stream.concat(pools, networks).distinct().sorted().toList();
    }

    private static String subject(StoragePool pool) {
        if (!CEPH_DRIVERS.contains(pool.driver())) {
            return pool.driver();
        }
        var name = pool.config().getOrDefault(pool.driver() + ".cluster_name", "");
        return name.isEmpty() || name.equals(CEPH) ? CEPH : CEPH + ":" + name;
    }

    static boolean isCeph(String subject) {
        return subject.equals(CEPH) || subject.startsWith(CEPH + ":");
    }
}
