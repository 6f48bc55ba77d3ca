package dev.pileus.model.plan.internal;

import dev.pileus.api.StoragePool;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.store.UnreadPart.Part;
import dev.pileus.model.text.Phrase;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A storage or network service that may run on the members' hosts, and whose state the REST API
/// does not show. Until it is asked, no member is known to be safe to take down.
public enum HostService {
    /// A Ceph that Pileus has not set up.
    CEPH(Part.POOLS, "status.service.ceph"),
    OVN(Part.NETWORKS, "status.service.ovn"),
    /// The service behind any other pool driver that is not known to be local.
    OTHER_STORAGE(Part.POOLS, "status.service.storage"),
    /// The service behind any other network type that is not known to be local.
    OTHER_NETWORK(Part.NETWORKS, "status.service.network");

    /// The key of a pool by which an administrator states that no member serves its storage.
    public static final String ELSEWHERE = "user.pileus.elsewhere";

    private static final Set<String> LOCAL_DRIVERS = Set.of("dir", "btrfs", "lvm", "zfs");
    private static final Set<String> CEPH_DRIVERS = Set.of("ceph", "cephfs", "cephobject");
    private static final Set<String> LOCAL_NETWORKS =
            Set.of("bridge", "macvlan", "sriov", "physical");

    private final Part part;
    private final String textKey;

    HostService(Part part, String textKey) {
        this.part = part;
        this.textKey = textKey;
    }

    /// Returns the services that the cluster's pools and networks use.
    public static Set<HostService> inUse(ClusterImage image) {
        var services = EnumSet.noneOf(HostService.class);
        for (var pool : image.definitions().pools()) {
            if (LOCAL_DRIVERS.contains(pool.driver()) || isElsewhere(pool)) {
                continue;
            }
            if (!CEPH_DRIVERS.contains(pool.driver())) {
                services.add(OTHER_STORAGE);
            } else if (!inDefaultCeph(pool)
                    || image.members().stream().noneMatch(MemberImage::hasManagedCeph)) {
                services.add(CEPH);
            }
        }
        for (var network : image.definitions().networks()) {
            if (!LOCAL_NETWORKS.contains(network.type())) {
                services.add(network.type().equals("ovn") ? OVN : OTHER_NETWORK);
            }
        }
        return services;
    }

    /// Returns whether the daemons of the Ceph with the default name serve all Ceph pools that are
    /// not stated to be elsewhere, so that its answer covers them.
    public static boolean usesOnlyDefaultCeph(ClusterImage image) {
        return image.definitions().pools().stream()
                .filter(pool -> CEPH_DRIVERS.contains(pool.driver()) && !isElsewhere(pool))
                .allMatch(HostService::inDefaultCeph);
    }

    /// False for a pool behind an object gateway, which has no `ok-to-stop`.
    private static boolean inDefaultCeph(StoragePool pool) {
        return !pool.driver().equals("cephobject")
                && pool.config()
                        .getOrDefault(pool.driver() + ".cluster_name", "ceph")
                        .equals("ceph");
    }

    private static boolean isElsewhere(StoragePool pool) {
        return "true".equals(pool.config().get(ELSEWHERE));
    }

    /// Returns one doubt for each service in use, and for a list of pools or networks that is not
    /// current and may hide one.
    public static List<Doubt> doubts(ClusterImage image) {
        return Stream.concat(
                        inUse(image).stream().map(HostService::doubt),
                        Stream.of(Part.POOLS, Part.NETWORKS)
                                .flatMap(list -> Doubt.about(image, list).stream()))
                .toList();
    }

    /// Returns the service for which a doubt stands; empty for any other doubt.
    public static Optional<HostService> of(Doubt doubt) {
        return Stream.of(values()).filter(one -> one.doubt().equals(doubt)).findFirst();
    }

    /// Returns this service as the general case of the released [Doubt], which cannot gain a case.
    public Doubt doubt() {
        return new Doubt.Unread(new UnreadPart(part, "Host service not asked: " + name()));
    }

    /// Returns sentences on what was not asked, and on what the administrator can do.
    public Phrase text() {
        return Phrase.of(textKey, ELSEWHERE);
    }
}
