package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Availability.Item;
import dev.pileus.model.cluster.state.Availability.Kind;
import dev.pileus.model.cluster.state.Availability.State;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the [Availability]. A member is asked about its pools or networks if it has a warning
/// about one. A missing host interface raises no warning, so all members are asked about those in
/// use, and about QEMU, unless the cluster is too large. Neither does a deleted bridge, about which
/// the members are asked whose running instances use it.
public final class AvailabilityObserver implements ApiObserver {
    private static final Logger LOG = LoggerFactory.getLogger(AvailabilityObserver.class);
    private static final int AT_ONCE = 4;

    /// The most items that are read without a warning.
    private static final int MOST_UNWARNED = 120;

    /// The most items that are read because of warnings; the others stay unknown.
    private static final int MOST_WARNED = 120;

    private static final Set<String> ON_PARENT = Set.of("macvlan", "sriov");

    @Override
    public Set<Part> needs() {
        return Set.of(Part.WARNINGS, Part.POOLS, Part.NETWORKS);
    }

    @Override
    public Availability observe(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException {
        var byMember =
                Stream.of(
                                answering(image, warned(image)).limit(MOST_WARNED),
                                answering(image, unwarned(image)),
                                answering(image, bridgesInUse(image)))
                        .flatMap(Function.identity())
                        .distinct()
                        .collect(Collectors.groupingBy(Item::member));
        var states = new ConcurrentHashMap<Item, State>();
        ParallelReads.forEach(
                byMember.values(),
                AT_ONCE,
                items -> {
                    items.forEach(item -> states.put(item, State.UNKNOWN));
                    for (var item : items) {
                        try {
                            states.put(item, read(api, image, item));
                        } catch (ClientException | IllegalArgumentException failed) {
                            LOG.debug("Cannot read {}: {}", item, failed.getMessage());
                            if (failed instanceof ClientException hung && hung.isOutcomeUnknown()) {
                                return;
                            }
                        }
                    }
                });
        return new Availability(states);
    }

    private static Stream<Item> answering(ClusterImage image, Stream<Item> items) {
        return items.filter(item ->
                image.members().isEmpty()
                        || image.member(item.member()).filter(MemberImage::answers).isPresent());
    }

    private static Stream<Item> warned(ClusterImage image) {
        return Stream.concat(
                Availability.warned(image, Availability.POOL_WARNING)
                        .flatMap(member ->
                                image.definitions().pools().stream()
                                        .map(pool -> new Item(member, Kind.POOL, "", pool.name()))),
                Availability.warned(image, Availability.NETWORK_WARNING)
                        .flatMap(member ->
                                image.definitions().networks().stream()
                                        .map(one ->
                                                new Item(
                                                        member,
                                                        Kind.NETWORK,
                                                        one.project(),
                                                        one.name()))));
    }

    private static Stream<Item> unwarned(ClusterImage image) {
        var needs = new ArrayList<Function<String, Item>>();
        if (image.instances().stream().anyMatch(Instance::isVirtualMachine)) {
            needs.add(member -> new Item(member, Kind.QEMU, "", ""));
        }
        image.definitions().networks().stream()
                .filter(one -> ON_PARENT.contains(one.type()) && !one.usedBy().isEmpty())
                .forEach(one ->
                        needs.add(member ->
                                new Item(member, Kind.NETWORK, one.project(), one.name())));
        image.instances().stream()
                .flatMap(one -> one.expandedDevices().values().stream())
                .filter(device -> "nic".equals(device.get("type")))
                .map(nic -> nic.getOrDefault("parent", ""))
                .distinct()
                .filter(name -> isHostInterface(image, name))
                .forEach(name -> needs.add(member -> new Item(member, Kind.INTERFACE, "", name)));
        // A restricted client gets 404 for every host interface.
        return needs.stream()
                .limit(
                        image.isRestricted()
                                ? 0
                                : MOST_UNWARNED / Math.max(1, image.members().size()))
                .flatMap(need -> image.memberNames().stream().map(need));
    }

    private static Stream<Item> bridgesInUse(ClusterImage image) {
        if (image.isRestricted() || image.capabilities().networks().createsBridgesOnStart()) {
            return Stream.empty();
        }
        var bridges =
                image.instances().stream()
                        .filter(Instance::isUp)
                        .flatMap(instance -> bridgesOf(image, instance))
                        .distinct()
                        .limit(MOST_UNWARNED + 1)
                        .toList();
        return bridges.size() > MOST_UNWARNED ? Stream.empty() : bridges.stream();
    }

    private static Stream<Item> bridgesOf(ClusterImage image, Instance instance) {
        var definitions = image.definitions();
        var project = definitions.home(instance.project(), "features.networks");
        return instance.expandedDevices().values().stream()
                .filter(device -> "nic".equals(device.get("type")))
                .map(nic ->
                        nic.containsKey("network")
                                ? definitions.network(project, nic.get("network"))
                                : definitions.network(
                                        Project.DEFAULT, nic.getOrDefault("parent", "")))
                .flatMap(Optional::stream)
                .filter(network -> network.type().equals("bridge"))
                .map(bridge -> new Item(instance.location(), Kind.INTERFACE, "", bridge.name()));
    }

    private static State read(ServerApi api, ClusterImage image, Item item) {
        var member = image.members().isEmpty() ? "" : item.member();
        return switch (item.kind()) {
            case POOL -> state(api.storagePools().getAt(member, item.name()).status());
            case INTERFACE -> link(api, image, member, item.name());
            case QEMU ->
                    api.server().get(member).value().environment().driver().equals("lxc")
                            ? State.MISSING
                            : State.AVAILABLE;
            case NETWORK -> {
                var local = api.networks().getAt(item.project(), member, item.name());
                var parent = local.config().getOrDefault("parent", "");
                yield ON_PARENT.contains(local.type())
                                && isHostInterface(image, parent)
                                && link(api, image, member, parent) == State.MISSING
                        ? State.MISSING
                        : state(local.status());
            }
        };
    }

    private static State state(String status) {
        return status.equals("Unavailable") ? State.UNAVAILABLE : State.AVAILABLE;
    }

    private static boolean isHostInterface(ClusterImage image, String name) {
        return !name.isEmpty() && image.definitions().network(Project.DEFAULT, name).isEmpty();
    }

    /// Reports a managed bridge that is down as unavailable. Other interfaces only have to exist.
    private static State link(ServerApi api, ClusterImage image, String member, String name) {
        return Reads.ifFound(() -> api.networks().state(Project.DEFAULT, name, member))
                .map(link -> link.state().equals("down") && !isHostInterface(image, name))
                .map(down -> down ? State.UNAVAILABLE : State.AVAILABLE)
                .orElse(State.MISSING);
    }
}
