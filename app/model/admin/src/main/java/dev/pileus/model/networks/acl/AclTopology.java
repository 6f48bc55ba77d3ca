package dev.pileus.model.networks.acl;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.base.CommaList;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.networks.acl.NetworkAcl.Direction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resolves which ACLs filter a NIC, before or after a change.
///
/// @param acls those that have been read
/// @param edited the writable part of an ACL, network, profile or instance, which replaces the
///   listed one
record AclTopology(
        ClusterDefinitions definitions,
        Map<NetworkAcl.Id, NetworkAcl.Update> acls,
        Map<Subject, Record> edited) {
    private static final AclRule ALLOW = AclRule.parse("action=allow");
    private static final AclRule STATELESS = AclRule.parse("action=allow-stateless");
    private static final AclRule REJECT = AclRule.parse("action=reject");

    static AclTopology of(
            ClusterDefinitions definitions, List<NetworkAcl> listed, Map<Subject, Record> edited) {
        return new AclTopology(
                definitions,
                listed.stream()
                        .collect(
                                Collectors.toMap(
                                        NetworkAcl::id,
                                        acl ->
                                                edited.get(acl.id())
                                                                instanceof NetworkAcl.Update update
                                                        ? update
                                                        : acl.writable())),
                edited);
    }

    /// Returns the NICs of an instance by name, including those of its profiles.
    Map<String, Map<String, String>> nics(Instance instance) {
        var own =
                edited.get(new Entity.Instance(instance.project(), instance.name()))
                                instanceof InstanceUpdate update
                        ? update
                        : instance.writable();
        var project = definitions.home(instance.project(), "features.profiles");
        var devices = new TreeMap<String, Map<String, String>>();
        for (var name : own.profiles()) {
            if (edited.get(new Entity.Profile(project, name)) instanceof ProfileUpdate update) {
                devices.putAll(update.devices());
            } else {
                definitions
                        .profile(project, name)
                        .ifPresentOrElse(
                                profile -> devices.putAll(profile.devices()),
                                () -> instance.expandedDevices().forEach(devices::putIfAbsent));
            }
        }
        devices.putAll(own.devices());
        devices.values().removeIf(device -> !"nic".equals(device.get("type")));
        return devices;
    }

    /// Returns the ACLs that active rules name as their source or destination.
    Set<NetworkAcl.Id> groups() {
        return acls.keySet().stream()
                .flatMap(id ->
                        Stream.of(Direction.values())
                                .flatMap(direction -> rules(List.of(id), direction))
                                .flatMap(rule ->
                                        CommaList.items(rule.source() + "," + rule.destination())
                                                .stream())
                                .map(name -> new NetworkAcl.Id(id.project(), name)))
                .filter(acls::containsKey)
                .collect(Collectors.toSet());
    }

    /// Returns the managed network of a NIC. A project with networks of its own may also be given
    /// those of the default project.
    Optional<Network> network(String project, Map<String, String> nic) {
        var name = nic.getOrDefault("network", "");
        return definitions
                .network(home(project), name)
                .or(() ->
                        definitions.network(
                                Project.DEFAULT,
                                name.isEmpty() ? nic.getOrDefault("parent", "") : name));
    }

    /// Returns the project that holds the networks and ACLs of a project.
    String home(String project) {
        return definitions.home(project, NetworkAcl.FEATURE);
    }

    /// Returns the ACLs of a NIC and of its network.
    List<NetworkAcl.Id> attached(String project, Map<String, String> nic) {
        return Stream.concat(ids(home(project), nic).stream(), ofNetwork(project, nic).stream())
                .toList();
    }

    /// Returns the [#attached] ACLs and those of the network's uplink.
    List<NetworkAcl.Id> filtering(String project, Map<String, String> nic) {
        return Stream.concat(
                        attached(project, nic).stream(),
                        ids(Project.DEFAULT, uplink(project, nic)).stream())
                .toList();
    }

    /// Returns the keys of the uplink of a NIC's OVN network; empty if there is none.
    private Map<String, String> uplink(String project, Map<String, String> nic) {
        return network(project, nic)
                .map(one -> config(one).get("network"))
                .flatMap(name -> definitions.network(Project.DEFAULT, name))
                .map(this::config)
                .orElse(Map.of());
    }

    NicFilters filters(String project, Map<String, String> nic, Direction direction) {
        var network = network(project, nic);
        var config = network.map(this::config).orElse(Map.of());
        var matcher = RuleMatcher.of(direction, nic, config);
        if (network.filter(one -> one.type().equals("ovn")).isEmpty()) {
            return new NicFilters(
                    filter(
                            matcher,
                            ids(home(project), nic),
                            fallback(direction, nic, REJECT),
                            false),
                    filter(
                            matcher,
                            ofNetwork(project, nic),
                            fallback(direction, config, REJECT),
                            false));
        }
        var all = attached(project, nic);
        var uplink = uplink(project, nic);
        var fallback = fallback(direction, nic, fallback(direction, config, REJECT));
        // OVN tracks connections only on a switch with a stateful rule. The default for ingress is
        // none.
        boolean tracked =
                fallback(Direction.EGRESS, nic, fallback(Direction.EGRESS, config, REJECT))
                                .allowsReplies()
                        || Stream.of(Direction.values())
                                .flatMap(one -> rules(all, one))
                                .anyMatch(AclRule::allowsReplies);
        return new NicFilters(
                filter(matcher, all, fallback.allows() && !tracked ? STATELESS : fallback, true),
                filter(
                        matcher.atUplink(config),
                        ids(Project.DEFAULT, uplink),
                        fallback(direction, uplink, REJECT),
                        false));
    }

    private AclFilter filter(
            RuleMatcher matcher, List<NetworkAcl.Id> ids, AclRule fallback, boolean ovn) {
        return new AclFilter(
                matcher,
                rules(ids, matcher.direction()).collect(Collectors.toSet()),
                ids.isEmpty() ? ALLOW : fallback,
                ovn,
                ids.stream()
                        .filter(id -> !acls.containsKey(id))
                        .map(NetworkAcl.Id::name)
                        .collect(Collectors.toSet()));
    }

    private Stream<AclRule> rules(List<NetworkAcl.Id> ids, Direction direction) {
        return ids.stream()
                .flatMap(id ->
                        acls.getOrDefault(id, NetworkAcl.Update.EMPTY).rules(direction).stream())
                .filter(AclRule::isActive)
                .map(AclRule::effect);
    }

    private List<NetworkAcl.Id> ofNetwork(String project, Map<String, String> nic) {
        return network(project, nic).map(one -> ids(one.project(), config(one))).orElse(List.of());
    }

    private Map<String, String> config(Network network) {
        return edited.get(new Entity.Network(network.project(), network.name()))
                        instanceof ConfigUpdate update
                ? update.config()
                : network.config();
    }

    private static List<NetworkAcl.Id> ids(String project, Map<String, String> keys) {
        return NetworkAcl.attached(keys).stream()
                .map(name -> new NetworkAcl.Id(project, name))
                .toList();
    }

    private static AclRule fallback(Direction direction, Map<String, String> keys, AclRule unset) {
        return switch (keys.getOrDefault(
                NetworkAcl.KEY + ".default." + direction.key() + ".action", "")) {
            case "" -> unset;
            case "allow" -> ALLOW;
            case "allow-stateless" -> STATELESS;
            default -> REJECT;
        };
    }
}
