package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ties.DeviceTie;
import dev.pileus.model.forecast.start.Arrival.Device;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A device with what it is attached to on a host.
///
/// @param type as servers list it, such as `nic_bridged`
/// @param network the managed network of a NIC
record Attachment(Device device, String type, Optional<Network> network) {
    static Stream<Attachment> of(ClusterImage image, Instance instance) {
        return Device.of(instance).map(device -> of(image, instance, device));
    }

    static Attachment of(ClusterImage image, Instance instance, Device device) {
        var definitions = image.definitions();
        var type = device.type();
        var network = Optional.<Network>empty();
        if (type.equals("nic") && !device.get("network").isEmpty()) {
            var project = definitions.home(instance.project(), "features.networks");
            network =
                    definitions
                            .network(project, device.get("network"))
                            .or(() -> definitions.network(Project.DEFAULT, device.get("network")));
            type = network.map(one -> DeviceTie.nicOn(one.type())).orElse(type);
        } else if (!device.get("nictype").isEmpty()) {
            type += "_" + device.get("nictype");
            network = definitions.network(Project.DEFAULT, device.get("parent"));
        } else if (type.equals("gpu")) {
            type += "_" + device.config().getOrDefault("gputype", "physical");
        }
        return new Attachment(device, type, network);
    }

    /// Returns the NICs of an instance that are on managed bridges.
    static Stream<Attachment> onBridges(ClusterImage image, Instance instance) {
        return of(image, instance)
                .filter(one -> one.is(DeviceTie.BRIDGE_PORT) && one.network.isPresent());
    }

    boolean is(DeviceTie tie) {
        return DeviceTie.of(type).equals(Optional.of(tie));
    }

    /// Returns whether it is a NIC on a network that the image lacks.
    boolean isUnresolved() {
        return type.equals("nic");
    }

    /// Returns the name of the managed network, or else of the host interface.
    String link() {
        return network.map(Network::name).orElse(device.get("parent"));
    }

    /// Returns the static addresses.
    List<String> addresses() {
        return values("address")
                .flatMap(text -> IpLiterals.parse(text.replaceFirst("/.*", "")).stream())
                .map(IpLiterals::text)
                .toList();
    }

    /// Returns whether an address of the same IP version as the given one is static.
    boolean isStaticFor(String address) {
        return addresses().stream().anyMatch(one -> one.contains(":") == address.contains(":"));
    }

    /// Returns the entries of the lists `ipv4.KEY` and `ipv6.KEY`.
    Stream<String> values(String key) {
        return Stream.of(device.get("ipv4." + key), device.get("ipv6." + key))
                .flatMap(list -> Stream.of(list.split(",")))
                .map(String::strip)
                .filter(value -> !value.isEmpty());
    }
}
