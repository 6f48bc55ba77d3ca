package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.start.ProxyListener;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the MAC addresses, static IP addresses, DNS names and listen ports that two instances
/// would share, and static addresses that do not fit their network.
final class AddressConflicts {
    private static final String ADDRESS = "restore.check.address";
    private static final String DNS_NAME = "plan.taken.dnsName";

    /// An address, and the network within which it must be unique; empty for a MAC address.
    private record Address(String network, String text, String textKey) {
        Address(String network, String text) {
            this(network, text, ADDRESS);
        }
    }

    private record Listener(ExpandedInstance owner, ProxyListener sockets) {}

    private final ClusterDefinitions definitions;
    private final Map<Address, InstanceKey> holders = new HashMap<>();
    private final List<Listener> listeners = new ArrayList<>();

    AddressConflicts(ClusterDefinitions definitions) {
        this.definitions = definitions;
    }

    /// Returns whether a remark says that two instances will have the same address.
    static boolean isDuplicate(Remark remark) {
        return remark.headline() instanceof Phrase.Keyed keyed && keyed.key().equals(ADDRESS);
    }

    void add(ExpandedInstance instance) {
        addresses(instance).forEach(address -> holders.putIfAbsent(address, instance.key()));
        ProxyListener.among(instance.devices())
                .forEach(one -> listeners.add(new Listener(instance, one)));
    }

    /// Returns a caution for each conflict with an instance that was added.
    List<Remark> of(ExpandedInstance instance) {
        var found = new ArrayList<Remark>();
        var title = instance.key().title();
        for (var address : addresses(instance)) {
            var holder = holders.get(address);
            if (holder != null
                    && !(holder.equals(instance.key()) && address.textKey().equals(DNS_NAME))) {
                found.add(Remark.caution(address.textKey(), title, address.text(), holder.title()));
            }
        }
        for (var own : ProxyListener.among(instance.devices()).toList()) {
            listeners.stream()
                    .filter(other ->
                            instance.member().isEmpty()
                                    || instance.member().equals(other.owner().member()))
                    .filter(other -> own.conflictsWith(other.sockets()))
                    .findFirst()
                    .ifPresent(other ->
                            found.add(
                                    Remark.caution(
                                            "restore.check.port",
                                            title,
                                            own.text(),
                                            other.owner().key().title())));
        }
        return found;
    }

    /// Returns an obstacle for each static address that a managed network cannot lease. Servers
    /// refuse these only after the upload.
    List<Remark> outsideSubnets(ExpandedInstance instance) {
        var found = new ArrayList<Remark>();
        var home = definitions.home(instance.key().project(), ProjectFeatures.NETWORKS);
        for (var nic : DeviceReferences.of(instance.devices()).toList()) {
            var config =
                    definitions
                            .network(home, nic.network())
                            .filter(_ -> List.of("", "bridged").contains(nic.get("nictype")))
                            .map(Network::config)
                            .orElse(Map.of());
            for (var family : List.of("ipv4", "ipv6")) {
                var key = family + ".address";
                var address = nic.get(key);
                if (IpLiterals.parse(address).isPresent()
                        && Flags.isOn(config.getOrDefault(family + ".dhcp", "true"))) {
                    Subnet.parse(config.getOrDefault(key, ""))
                            .filter(subnet -> !subnet.contains(address))
                            .map(subnet ->
                                    Remark.danger(
                                            "restore.check.subnet",
                                            address,
                                            nic.network(),
                                            subnet.toString(),
                                            key))
                            .ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private List<Address> addresses(ExpandedInstance instance) {
        var all = new ArrayList<Address>();
        var home = definitions.home(instance.key().project(), ProjectFeatures.NETWORKS);
        instance.devices()
                .forEach((name, keys) -> {
                    var nic = new DeviceReferences(keys);
                    if (nic.type().equals("nic")) {
                        var mac =
                                keys.getOrDefault(
                                        "hwaddr", instance.setting("volatile." + name + ".hwaddr"));
                        all.add(new Address("", mac.toLowerCase(Locale.ROOT)));
                        dnsName(instance, home, nic.network()).ifPresent(all::add);
                        Stream.of(
                                        (nic.get("ipv4.address") + "," + nic.get("ipv6.address"))
                                                .split(",", -1))
                                .flatMap(text -> IpLiterals.parse(text.strip()).stream())
                                .forEach(ip ->
                                        all.add(
                                                new Address(
                                                        home + "/" + nic.network(),
                                                        IpLiterals.text(ip))));
                    }
                });
        all.removeIf(address -> address.text().isEmpty());
        return all;
    }

    private Optional<Address> dnsName(ExpandedInstance instance, String project, String network) {
        var name = instance.key().name().toLowerCase(Locale.ROOT);
        return definitions
                .network(project, network)
                .filter(one -> List.of("bridge", "ovn").contains(one.type()))
                .filter(one -> !"none".equals(one.config().get("dns.mode")))
                .map(_ -> new Address(project + "/" + network, name, DNS_NAME));
    }
}
