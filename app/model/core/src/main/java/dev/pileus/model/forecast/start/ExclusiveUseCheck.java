package dev.pileus.model.forecast.start;

import dev.pileus.api.Instance;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.DeviceTie;
import dev.pileus.model.forecast.start.StartRisk.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what only one instance of a member can have, and another one on the target has or gets in
/// the same plan. Servers accept the move, and refuse the start.
final class ExclusiveUseCheck implements StartCheck {
    private final ClusterImage image;
    private final Residents residents;
    private final Map<InstanceKey, List<Claim>> claims = new HashMap<>();

    private enum Kind {
        ADDRESS(Hazard.ADDRESS_TAKEN),
        NAME(Hazard.NAME_TAKEN),
        INTERFACE(Hazard.INTERFACE_TAKEN),
        ROUTE(Hazard.ROUTE_TAKEN),
        SOCKET(Hazard.SOCKET_TAKEN),
        SOCKET_FILE(Hazard.SOCKET_FILE_TAKEN),
        HARDWARE(Hazard.HARDWARE_TAKEN);

        private final Hazard hazard;

        Kind(Hazard hazard) {
            this.hazard = hazard;
        }
    }

    /// A value that must be unique within a scope, such as a bridge and VLAN.
    private record Claim(Kind kind, String scope, String value) {}

    ExclusiveUseCheck(ClusterImage image, Residents residents) {
        this.image = image;
        this.residents = residents;
    }

    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return !claims(arrival.instance()).isEmpty();
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        var own = claims(arrival.instance());
        return residents
                .beside(arrival)
                .flatMap(other ->
                        claims(other.instance()).stream()
                                .filter(own::contains)
                                .flatMap(claim -> conflict(claim, arrival, other)));
    }

    private Stream<Cause> conflict(Claim claim, Arrival arrival, Residents.Resident other) {

        boolean bothRun = arrival.runs() && other.runs();
        var certain = Cause.certain(claim.kind().hazard, claim.value(), other.title());
        boolean refused = arrival.runs() && reserves();
        return switch (claim.kind()) {
            case ADDRESS -> Stream.of(bothRun || refused ? certain : certain.atNextStart());
            // Incus 7.0.2 accepts the name of a stopped instance; earlier servers do not.
            case NAME ->
                    Stream.of(
                            bothRun
                                    ? certain
                                    : refused ? certain.doubted() : certain.atNextStart());
            case INTERFACE, ROUTE, SOCKET -> bothRun ? Stream.of(certain) : Stream.empty();
            case SOCKET_FILE -> bothRun ? Stream.of(certain.inService()) : Stream.empty();
            case HARDWARE -> bothRun ? Stream.of(certain.doubted()) : Stream.empty();
        };
    }

    private boolean reserves() {
        return image.capabilities().networks().reservesNicAddresses();
    }

    private List<Claim> claims(Instance instance) {
        return claims.computeIfAbsent(
                InstanceKey.of(instance),
                _ -> Attachment.of(image, instance).flatMap(one -> claims(instance, one)).toList());
    }

    private Stream<Claim> claims(Instance instance, Attachment attached) {
        var device = attached.device();
        var found = new ArrayList<Claim>();
        found.add(new Claim(Kind.INTERFACE, "", device.get("host_name")));
        switch (DeviceTie.of(attached.type()).orElse(DeviceTie.TRAVELS)) {
            case BRIDGE_PORT -> onBridge(instance, attached).forEach(found::add);
            case HOST_ROUTED -> {
                var addresses = attached.addresses().stream().map(ExclusiveUseCheck::hostRoute);
                routes(attached, Stream.concat(addresses, attached.values("routes")))
                        .forEach(found::add);
            }
            case WHOLE_PARENT ->
                    found.add(new Claim(Kind.HARDWARE, device.get("vlan"), attached.link()));
            case WHOLE_HARDWARE -> {
                boolean shared =
                        !instance.isVirtualMachine()
                                && List.of("gpu_physical", "usb").contains(attached.type());
                found.add(new Claim(Kind.HARDWARE, "", shared ? "" : hardware(attached)));
            }
            case LISTENER -> {
                var listen = device.get("listen");
                if (device.listensOnHost() && listen.startsWith("unix:")) {
                    var kind = listen.startsWith("unix:@") ? Kind.SOCKET : Kind.SOCKET_FILE;
                    found.add(new Claim(kind, "", listen));
                }
            }
            case TRAVELS, SHARED_PARENT, STORAGE, SHARED_HARDWARE -> {}
        }
        return found.stream().filter(claim -> !claim.value().isEmpty());
    }

    private Stream<Claim> onBridge(Instance instance, Attachment nic) {
        var device = nic.device();
        var scope = nic.link() + " " + device.get("vlan");
        var mac = instance.volatileKey("volatile." + device.name() + ".hwaddr");
        var addresses =
                Stream.concat(
                        nic.addresses().stream(),
                        Stream.of(
                                device.config()
                                        .getOrDefault("hwaddr", mac)
                                        .toLowerCase(Locale.ROOT)));
        var name =
                nic.network()
                        .filter(one -> reserves() && !"none".equals(one.config().get("dns.mode")))
                        .map(_ -> instance.name().toLowerCase(Locale.ROOT));
        return Stream.of(
                        addresses.map(one -> new Claim(Kind.ADDRESS, scope, one)),
                        name.stream().map(one -> new Claim(Kind.NAME, scope, one)),
                        routes(
                                nic,
                                Stream.concat(nic.values("routes"), nic.values("routes.external"))))
                .flatMap(each -> each);
    }

    private static Stream<Claim> routes(Attachment nic, Stream<String> subnets) {
        var table = nic.device().get("vrf") + nic.values("host_tables").toList();
        return subnets.map(subnet -> subnet.split("/", 2))
                .filter(parts -> parts.length == 2)
                .map(parts ->
                        new Claim(
                                Kind.ROUTE,
                                table,
                                IpLiterals.normalized(parts[0]) + "/" + parts[1]));
    }

    private static String hostRoute(String address) {
        return address + (address.contains(":") ? "/128" : "/32");
    }

    /// Returns the keys that select the hardware; the type alone if any such device serves.
    private static String hardware(Attachment attached) {
        var keys =
                Stream.of(
                        "address",
                        "pci",
                        "parent",
                        "id",
                        "vendorid",
                        "productid",
                        "serial",
                        "mig.uuid",
                        "mig.gi",
                        "mig.ci");
        var values =
                keys.map(attached.device()::get)
                        .filter(value -> !value.isEmpty())
                        .collect(Collectors.joining(":"));
        return values.isEmpty() ? attached.device().type() : values;
    }
}
