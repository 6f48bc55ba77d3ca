package dev.pileus.model.cluster.state;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether single members can use pools, networks, host interfaces and QEMU. The cluster-wide lists
/// show a pool or network as `Created` even where it is unavailable.
public record Availability(Map<Item, State> states) {
    public static final String POOL_WARNING = "Storage pool unavailable";
    public static final String NETWORK_WARNING = "Network unavailable";

    public Availability {
        states = Map.copyOf(states);
    }

    public enum Kind {
        POOL,
        NETWORK,
        INTERFACE,
        QEMU
    }

    public enum State {
        AVAILABLE,
        /// The member has failed to mount or start it, or its bridge is down.
        UNAVAILABLE,
        /// The host lacks it or, for a network, its parent interface.
        MISSING,
        UNKNOWN
    }

    /// Something that instances need on one member.
    ///
    /// @param project empty unless it is a network
    public record Item(String member, Kind kind, String project, String name) {}

    /// Finds the states of pools and networks, without a search of the warnings for each.
    public static final class Lookup {
        private final ClusterImage image;
        private final Set<String> withPoolWarning;
        private final Set<String> withNetworkWarning;

        public Lookup(ClusterImage image) {
            this.image = image;
            withPoolWarning = warned(image, POOL_WARNING).collect(Collectors.toSet());
            withNetworkWarning = warned(image, NETWORK_WARNING).collect(Collectors.toSet());
        }

        public State ofPool(String member, String pool) {
            return loss(image, member, pool).isPresent()
                    ? State.UNAVAILABLE
                    : state(new Item(member, Kind.POOL, "", pool), withPoolWarning);
        }

        /// Returns a pool's usage on a member; empty if it reports none. Where the pool is
        /// unavailable, a member reports the disk that holds its mount point instead.
        public Optional<Usage> usage(MemberImage member, String pool) {
            return member.load()
                    .map(load -> load.pools().get(pool))
                    .filter(usage -> usage.total() > 0)
                    .filter(_ -> ofPool(member.name(), pool) != State.UNAVAILABLE);
        }

        /// Returns the pool of the root disk among the devices, if the member cannot use it.
        public Optional<String> lostRootPool(
                String member, Map<String, Map<String, String>> devices) {
            return devices.values().stream()
                    .filter(device -> "/".equals(device.get("path")))
                    .map(root -> root.getOrDefault("pool", ""))
                    .filter(pool -> ofPool(member, pool) == State.UNAVAILABLE)
                    .findFirst();
        }

        public State ofNetwork(String member, String project, String name) {
            return state(new Item(member, Kind.NETWORK, project, name), withNetworkWarning);
        }

        /// Falls back on the warning that a member renews while something is unavailable.
        private State state(Item item, Set<String> warned) {
            return find(image, item)
                    .orElse(warned.contains(item.member()) ? State.UNKNOWN : State.AVAILABLE);
        }
    }

    /// Returns the error with which a running daemon fails to reach a pool's directory.
    public static Optional<String> loss(ClusterImage image, String member, String pool) {
        return image.member(member)
                .flatMap(MemberImage::load)
                .map(load -> load.report().lostPools().get(pool));
    }

    public static State ofInterface(ClusterImage image, String member, String name) {
        return find(image, new Item(member, Kind.INTERFACE, "", name)).orElse(State.UNKNOWN);
    }

    /// Returns the members on which an interface was found to be missing or down.
    public static Stream<String> lacking(ClusterImage image, String name) {
        return faulty(image)
                .filter(item -> item.kind() == Kind.INTERFACE && item.name().equals(name))
                .map(Item::member);
    }

    public static boolean lacksQemu(ClusterImage image, String member) {
        return find(image, new Item(member, Kind.QEMU, "", "")).equals(Optional.of(State.MISSING));
    }

    /// Returns whether a warning says that a pool or network is still unavailable on its member.
    public static boolean isReportedBy(Warning warning) {
        return List.of(POOL_WARNING, NETWORK_WARNING).contains(warning.type())
                && !warning.status().equals("resolved");
    }

    /// Returns the pools or networks that may have caused a warning. Incus 7 does not name the
    /// network in the warning itself.
    public static Stream<Item> causes(ClusterImage image, Warning warning) {
        var kind = warning.type().equals(POOL_WARNING) ? Kind.POOL : Kind.NETWORK;
        return faulty(image)
                .filter(item -> item.kind() == kind && item.member().equals(warning.location()));
    }

    private static Stream<Item> faulty(ClusterImage image) {
        return image.observations().get(Availability.class).stream()
                .flatMap(all -> all.states.entrySet().stream())
                .filter(one ->
                        one.getValue() == State.UNAVAILABLE || one.getValue() == State.MISSING)
                .map(Map.Entry::getKey);
    }

    /// Returns the members with an unresolved warning of a type.
    static Stream<String> warned(ClusterImage image, String type) {
        return image.warnings().stream()
                .filter(one -> one.type().equals(type) && !one.status().equals("resolved"))
                .map(one -> one.location())
                .distinct();
    }

    private static Optional<State> find(ClusterImage image, Item item) {
        return image.observations().get(Availability.class).map(all -> all.states.get(item));
    }
}
