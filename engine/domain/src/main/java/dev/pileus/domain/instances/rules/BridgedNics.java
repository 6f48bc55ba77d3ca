package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.networks.NicAddresses;
import dev.pileus.domain.networks.StaticLease;
import dev.pileus.domain.profiles.Devices;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps the MAC and IP addresses of the NICs on one bridge distinct. Each member has its own
/// bridge, so only instances on the same member conflict.
public final class BridgedNics {
    private static final String ANY_STATIC =
            """
            SELECT 1 FROM instances_devices_config WHERE key IN ('ipv4.address', 'ipv6.address')
            UNION ALL
            SELECT 1 FROM profiles_devices_config WHERE key IN ('ipv4.address', 'ipv6.address')
            LIMIT 1\
            """;

    private BridgedNics() {}

    /// The addresses of a NIC on a bridge.
    ///
    /// @param hardwareAddress in lower case; empty until it is generated
    private record Nic(
            String device, String bridge, String hardwareAddress, List<String> addresses) {}

    /// Returns the static leases on a bridge, those of running instances first.
    public static List<StaticLease> staticLeases(Reader reader, String bridge) {
        if (reader.select(ANY_STATIC).isEmpty()) {
            return List.of();
        }
        var instances = new ArrayList<>(Instances.all(reader));
        instances.sort(Comparator.comparing(instance -> !instance.wasUp()));
        var leases = new ArrayList<StaticLease>();
        for (var instance : instances) {
            for (var nic : nics(expansion(instance))) {
                if (nic.bridge.equals(bridge) && !nic.hardwareAddress.isEmpty()) {
                    nic.addresses.forEach(address ->
                            leases.add(
                                    new StaticLease(
                                            instance.name(),
                                            nic.hardwareAddress,
                                            address,
                                            instance.location())));
                }
            }
        }
        return leases;
    }

    /// Returns the MAC addresses that instances have on a network.
    static Set<String> hardwareAddresses(List<StoredInstance> instances, String network) {
        return instances.stream()
                .flatMap(instance -> nics(expansion(instance)).stream())
                .filter(nic -> nic.bridge.equals(network))
                .map(Nic::hardwareAddress)
                .collect(Collectors.toSet());
    }

    /// Checks the addresses of a new instance's NICs, including those from its profiles.
    ///
    /// @param isCopy whether the instance is a copy, which may share addresses with its source
    ///   until it is started
    /// @throws ApiException 400 if a network cannot serve a NIC, 409 if an address is taken
    public static void checkNew(
            Reader reader, String project, long member, Expansion wanted, boolean isCopy) {
        var nics = nics(wanted);
        requireServed(reader, project, wanted, nics);
        if (!isCopy) {
            requireDistinct(reader, member, nics, nics, other -> true);
        }
    }

    /// Checks the NICs that an update adds or changes.
    static void checkChange(Reader reader, StoredInstance now, Expansion wanted) {
        var before = new HashSet<>(nics(expansion(now)));
        var nics = nics(wanted);
        var changed = nics.stream().filter(nic -> !before.contains(nic)).toList();
        requireServed(reader, now.project(), wanted, changed);
        requireDistinct(reader, now.member(), changed, nics, other -> other.id() != now.id());
    }

    /// Checks before a start that the instance's NIC addresses fit their networks and are not used
    /// by a running instance. Copies, moves and profiles can give two instances one address, and a
    /// network may have changed its subnet.
    public static void checkStart(
            Reader reader, StoredInstance instance, Predicate<StoredInstance> isUp) {
        var nics = nics(expansion(instance));
        var fixed = nics.stream().filter(nic -> !nic.addresses.isEmpty()).toList();
        requireServed(reader, instance.project(), expansion(instance), fixed);
        requireDistinct(
                reader,
                instance.member(),
                nics,
                nics,
                other -> other.id() != instance.id() && isUp.test(other));
    }

    private static void requireServed(
            Reader reader, String project, Expansion expansion, List<Nic> nics) {
        for (var nic : nics) {
            try {
                NicAddresses.check(
                        reader, project, expansion.devices().getOrDefault(nic.device, Map.of()));
            } catch (ApiException e) {
                throw refused(e.status(), nic, e.text());
            }
        }
    }

    /// Rejects with 409 a MAC or IP address of the checked NICs that another NIC on the same bridge
    /// has.
    ///
    /// @param own all NICs of the instance that is checked
    /// @param counts selects which other instances of the member count as conflicts; called only
    ///   for those that share an address
    private static void requireDistinct(
            Reader reader,
            long member,
            List<Nic> checked,
            List<Nic> own,
            Predicate<StoredInstance> counts) {
        if (checked.stream()
                .allMatch(nic -> nic.hardwareAddress.isEmpty() && nic.addresses.isEmpty())) {
            return;
        }
        var seen = new HashSet<Claim>();
        var taken = new HashSet<Claim>();
        for (var claim : claims(own)) {
            if (!seen.add(claim)) {
                taken.add(claim);
            }
        }
        var wanted = new HashSet<>(claims(checked));
        for (var other : Instances.on(reader, member)) {
            var shared = claims(nics(expansion(other))).stream().filter(wanted::contains).toList();
            if (!shared.isEmpty() && counts.test(other)) {
                taken.addAll(shared);
            }
        }
        for (var nic : checked) {
            for (var claim : claims(List.of(nic))) {
                if (taken.contains(claim)) {
                    throw refused(409, nic, claim.address + " already defined on another NIC");
                }
            }
        }
    }

    /// A MAC or IP address in use on a bridge, formatted as it appears in the error message for a
    /// conflict.
    private record Claim(String bridge, String address) {}

    private static List<Claim> claims(List<Nic> nics) {
        var claims = new ArrayList<Claim>();
        for (var nic : nics) {
            if (!nic.hardwareAddress.isEmpty()) {
                claims.add(new Claim(nic.bridge, "MAC address \"" + nic.hardwareAddress + "\""));
            }
            nic.addresses.forEach(
                    address -> claims.add(new Claim(nic.bridge, "IP address \"" + address + "\"")));
        }
        return claims;
    }

    private static Expansion expansion(StoredInstance instance) {
        return new Expansion(instance.expandedConfig(), instance.expandedDevices());
    }

    private static List<Nic> nics(Expansion expansion) {
        var nics = new ArrayList<Nic>();
        for (var device : Devices.names("nic", expansion.devices())) {
            var keys = expansion.devices().getOrDefault(device, Map.of());
            var generated = expansion.config().getOrDefault(NicNames.key(device, "hwaddr"), "");
            var bridge = NicAddresses.bridge(keys);
            if (!bridge.isEmpty()) {
                nics.add(
                        new Nic(
                                device,
                                bridge,
                                keys.getOrDefault("hwaddr", generated).toLowerCase(Locale.ROOT),
                                Stream.of("ipv4.address", "ipv6.address")
                                        .map(key -> NicAddresses.address(keys, key))
                                        .filter(address -> !address.isEmpty())
                                        .toList()));
            }
        }
        return nics;
    }

    private static ApiException refused(int status, Nic nic, String why) {
        return new ApiException(
                status, "Device validation failed for \"%s\": %s".formatted(nic.device, why));
    }
}
