package dev.pileus.model.networks.acl;

import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.base.CommaList;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// An instance's NIC on a managed network.
public record AttachedNic(Instance instance, String name, Map<String, String> keys) {
    public AttachedNic {
        keys = Map.copyOf(keys);
    }

    /// Returns the NICs on a network, in all projects.
    public static List<AttachedNic> on(Network network, ClusterImage image) {
        var topology = AclTopology.of(image.definitions(), List.of(), Map.of());
        return image.instances().stream()
                .flatMap(instance ->
                        instance.expandedDevices().entrySet().stream()
                                .filter(device -> "nic".equals(device.getValue().get("type")))
                                .filter(device ->
                                        topology.network(instance.project(), device.getValue())
                                                .filter(one ->
                                                        one.name().equals(network.name())
                                                                && one.project()
                                                                        .equals(network.project()))
                                                .isPresent())
                                .map(device ->
                                        new AttachedNic(
                                                instance, device.getKey(), device.getValue())))
                .toList();
    }

    public String title() {
        return InstanceKey.of(instance).title();
    }

    /// Returns the MAC address in lower case; empty if none is assigned yet.
    public String hwaddr() {
        return keys.getOrDefault("hwaddr", volatileKey("hwaddr")).toLowerCase(Locale.ROOT);
    }

    /// Returns the name of the NIC on the host; empty while the instance is stopped.
    public String hostName() {
        return volatileKey("host_name");
    }

    /// Returns the addresses that OVN last gave the NIC.
    public List<String> lastAddresses() {
        return CommaList.items(volatileKey("last_state.ip_addresses"));
    }

    private String volatileKey(String key) {
        return instance.config().getOrDefault("volatile." + name + "." + key, "");
    }
}
