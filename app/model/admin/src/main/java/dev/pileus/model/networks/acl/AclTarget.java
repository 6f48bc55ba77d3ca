package dev.pileus.model.networks.acl;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// A place to which an ACL can be attached: a network, or a NIC of an instance or profile.
///
/// @param nic empty for a network
public record AclTarget(Entity owner, String nic) {
    /// Returns the places that can take an ACL and do not have it.
    public static List<AclTarget> free(NetworkAcl.Id acl, ClusterImage image) {
        return find(acl, image, Instance::expandedDevices, false);
    }

    /// Returns the places whose own configuration names an ACL.
    public static List<AclTarget> attached(NetworkAcl.Id acl, ClusterImage image) {
        return find(acl, image, Instance::devices, true);
    }

    private static List<AclTarget> find(
            NetworkAcl.Id acl,
            ClusterImage image,
            Function<Instance, Map<String, Map<String, String>>> devices,
            boolean attached) {
        var topology = AclTopology.of(image.definitions(), List.of(), Map.of());
        var places = new HashMap<AclTarget, Map<String, String>>();
        for (var network : image.definitions().networks()) {
            places.put(
                    new AclTarget(new Entity.Network(network.project(), network.name()), ""),
                    network.config());
        }
        for (var profile : image.definitions().profiles()) {
            profile.devices()
                    .forEach((name, keys) ->
                            places.put(
                                    new AclTarget(
                                            new Entity.Profile(profile.project(), profile.name()),
                                            name),
                                    keys));
        }
        for (var instance : image.instances()) {
            devices.apply(instance)
                    .forEach((name, keys) ->
                            places.put(
                                    new AclTarget(
                                            new Entity.Instance(
                                                    instance.project(), instance.name()),
                                            name),
                                    keys));
        }
        return places.entrySet().stream()
                .filter(place ->
                        topology.home(place.getKey().owner.project()).equals(acl.project()))
                .filter(place ->
                        NetworkAcl.attached(place.getValue()).contains(acl.name()) == attached)
                .filter(place ->
                        attached
                                || place.getKey()
                                        .takesAcls(
                                                place.getValue(), topology, image.capabilities()))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(AclTarget::title, NaturalOrder.IGNORING_CASE))
                .toList();
    }

    /// Returns whether ACLs can be attached to a network.
    public static boolean takesAcls(Network network, ClusterImage image) {
        return NetworkAclKind.INSTANCE.isSupported(image)
                && (network.type().equals("ovn")
                        || (network.type().equals("bridge")
                                && image.capabilities().networks().attachesAclsToBridges()));
    }

    private boolean takesAcls(Map<String, String> keys, AclTopology topology, Capabilities server) {
        var network =
                topology.network(
                        owner.project(), nic.isEmpty() ? Map.of("network", owner.name()) : keys);
        return switch (keys.getOrDefault("nictype", network.map(Network::type).orElse(""))) {
            case "ovn" -> true;
            case "bridge", "bridged" ->
                    nic.isEmpty()
                            ? server.networks().attachesAclsToBridges()
                            : server.networks().attachesAclsToBridgedNics();
            default -> false;
        };
    }

    /// Returns a name such as `shop/web · eth0`.
    public String title() {
        return (owner.project().equals(Project.DEFAULT) ? "" : owner.project() + "/")
                + owner.name()
                + (nic.isEmpty() ? "" : " · " + nic);
    }

    /// Reads the owner and returns the request that attaches an ACL; blocks. An instance gets its
    /// own copy of an inherited NIC.
    public ConfigChange attach(String acl, ServerApi server) {
        return change(server, names -> names.add(acl));
    }

    /// Reads the owner and returns the request that detaches an ACL; blocks.
    public ConfigChange detach(String acl, ServerApi server) {
        return change(server, names -> names.remove(acl));
    }

    private ConfigChange change(ServerApi server, Consumer<Set<String>> edit) {
        return switch (owner) {
            case Entity.Network id -> {
                var read = server.networks().get(id.project(), id.name());
                yield new ConfigChange.OfNetwork(
                        id,
                        new ConfigUpdate(
                                read.value().description(), withAcls(read.value().config(), edit)),
                        read.etag());
            }
            case Entity.Profile id -> {
                var read = server.profiles().get(id.project(), id.name());
                var profile = read.value();
                yield new ConfigChange.OfProfile(
                        id,
                        new ProfileUpdate(
                                profile.description(),
                                profile.config(),
                                withNic(profile.devices(), profile.devices(), edit)),
                        read.etag());
            }
            case Entity.Instance id -> {
                var read = server.instances().get(id.project(), id.name());
                var instance = read.value();
                yield new ConfigChange.OfInstance(
                        id,
                        instance.writable()
                                .withDevices(
                                        withNic(
                                                instance.devices(),
                                                instance.expandedDevices(),
                                                edit)),
                        read.etag());
            }
            default -> throw new IllegalStateException(owner + " takes no ACL");
        };
    }

    private Map<String, Map<String, String>> withNic(
            Map<String, Map<String, String>> own,
            Map<String, Map<String, String>> expanded,
            Consumer<Set<String>> edit) {
        var keys = expanded.get(nic);
        if (keys == null) {
            throw new StepPlan.FailedException(Phrase.of("config.shared.unlisted", title()));
        }
        var devices = new TreeMap<>(own);
        devices.put(nic, withAcls(keys, edit));
        return devices;
    }

    private static Map<String, String> withAcls(
            Map<String, String> keys, Consumer<Set<String>> edit) {
        var names = new LinkedHashSet<>(NetworkAcl.attached(keys));
        edit.accept(names);
        var changed = new TreeMap<>(keys);
        changed.put(NetworkAcl.KEY, String.join(",", names));
        changed.remove(NetworkAcl.KEY, "");
        return changed;
    }
}
