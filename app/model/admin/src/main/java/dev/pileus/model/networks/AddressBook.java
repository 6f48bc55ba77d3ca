package dev.pileus.model.networks;

import dev.pileus.api.Flags;
import dev.pileus.api.InstanceState;
import dev.pileus.api.Network;
import dev.pileus.api.Network.NetworkLease;
import dev.pileus.base.IpLiterals;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The addresses on a network and their holders, according to the NICs' keys, the leases and the
/// guests themselves.
public final class AddressBook {
    private final List<AttachedNic> nics;
    private final Map<InstanceKey, InstanceState> guests;
    private final Map<String, List<Holding>> byAddress = new HashMap<>();

    /// One use of an address. Each member's bridge may give the same address to another instance.
    ///
    /// @param type that of a lease, or `guest` if only the instance reports the address
    /// @param nic empty if the holder is not a listed instance
    public record Holding(
            String address,
            String type,
            String name,
            String member,
            String hwaddr,
            Optional<AttachedNic> nic) {}

    AddressBook(
            List<AttachedNic> nics,
            List<NetworkLease> leases,
            Map<InstanceKey, InstanceState> guests) {
        this.nics = List.copyOf(nics);
        this.guests = Map.copyOf(guests);
        var byHwaddr = new HashMap<String, AttachedNic>();
        for (var nic : nics) {
            byHwaddr.put(nic.hwaddr(), nic);
            Stream.of("ipv4.address", "ipv6.address")
                    .forEach(key ->
                            add(
                                    nic.keys().getOrDefault(key, "").replaceFirst("/.*", ""),
                                    "static",
                                    nic));
        }
        byHwaddr.remove("");
        for (var lease : leases) {
            var nic = byHwaddr.get(lease.hwaddr().toLowerCase(Locale.ROOT));
            if (nic == null) {
                add(
                        new Holding(
                                IpLiterals.normalized(lease.address()),
                                lease.type(),
                                lease.hostname(),
                                lease.location(),
                                lease.hwaddr(),
                                Optional.empty()));
            } else {
                add(lease.address(), lease.type(), nic);
            }
        }
        for (var nic : nics) {
            nic.lastAddresses().forEach(address -> add(address, NetworkLease.DYNAMIC, nic));
            addresses(nic, one -> one.hwaddr().equalsIgnoreCase(nic.hwaddr()))
                    .forEach(address -> add(address, "guest", nic));
        }
    }

    /// Returns the addresses that are known without asking a server.
    static AddressBook configured(Network network, ClusterImage image) {
        return new AddressBook(AttachedNic.on(network, image), List.of(), Map.of());
    }

    private void add(String address, String type, AttachedNic nic) {
        IpLiterals.parse(address)
                .map(IpLiterals::text)
                .ifPresent(text ->
                        add(
                                new Holding(
                                        text,
                                        type,
                                        nic.title(),
                                        nic.instance().location(),
                                        nic.hwaddr(),
                                        Optional.of(nic))));
    }

    private void add(Holding holding) {
        var known = byAddress.computeIfAbsent(holding.address(), _ -> new ArrayList<>());
        if (known.stream()
                .noneMatch(one ->
                        one.name().equals(holding.name()) && one.nic().equals(holding.nic()))) {
            known.add(holding);
        }
    }

    public List<AttachedNic> nics() {
        return nics;
    }

    /// Returns all holdings, IPv4 first.
    public List<Holding> holdings() {
        return byAddress.values().stream()
                .flatMap(List::stream)
                .sorted(
                        Comparator.comparing((Holding one) -> one.address().contains(":"))
                                .thenComparing(Holding::address, NaturalOrder.IGNORING_CASE))
                .toList();
    }

    /// Returns the NIC that has an address. Prefers one on the given member, then one that uses the
    /// address, then one that runs.
    Optional<AttachedNic> holder(String address, String member) {
        return byAddress.getOrDefault(address, List.of()).stream()
                .flatMap(one -> one.nic().stream())
                .max(
                        Comparator.comparing((AttachedNic nic) -> isOn(nic, member))
                                .thenComparing(nic -> uses(nic, address))
                                .thenComparing(nic -> nic.instance().isRunning()));
    }

    /// Returns whether a NIC is on a member, or the member is empty.
    static boolean isOn(AttachedNic nic, String member) {
        return member.isEmpty() || nic.instance().location().equals(member);
    }

    /// Returns whether the guest has told its addresses. A virtual machine without an agent has
    /// not, and has no process count.
    boolean hasReport(AttachedNic nic) {
        var state = guests.get(InstanceKey.of(nic.instance()));
        return state != null
                && !state.network().isEmpty()
                && (!nic.instance().isVirtualMachine() || state.processes() > 0);
    }

    /// Returns whether a NIC filters addresses, and this one is not known to be assigned to it.
    boolean mayFilter(AttachedNic nic, String address) {
        var key = address.contains(":") ? "security.ipv6_filtering" : "security.ipv4_filtering";
        return Flags.isOn(nic.keys().getOrDefault(key, ""))
                && byAddress.getOrDefault(address, List.of()).stream()
                        .anyMatch(one ->
                                one.type().equals("guest") && one.nic().equals(Optional.of(nic)));
    }

    /// Returns whether the guest has an address on any interface, such as a bridge of its own.
    boolean uses(AttachedNic nic, String address) {
        return addresses(nic, _ -> true).anyMatch(address::equals);
    }

    /// Returns the NIC's host name according to the instance's state; empty if it has none.
    String hostName(AttachedNic nic) {
        return interfaces(nic)
                .filter(link -> link.hwaddr().equalsIgnoreCase(nic.hwaddr()))
                .map(InstanceState.Interface::hostName)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Stream<InstanceState.Interface> interfaces(AttachedNic nic) {
        return Stream.ofNullable(guests.get(InstanceKey.of(nic.instance())))
                .flatMap(state -> state.network().values().stream());
    }

    private Stream<String> addresses(AttachedNic nic, Predicate<InstanceState.Interface> chosen) {
        return interfaces(nic)
                .filter(chosen)
                .filter(one -> !one.state().equals("down"))
                .flatMap(one -> one.addresses().stream())
                .filter(one -> one.scope().equals("global"))
                .map(one -> IpLiterals.normalized(one.address()));
    }
}
