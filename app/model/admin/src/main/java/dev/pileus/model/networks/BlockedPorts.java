package dev.pileus.model.networks;

import dev.pileus.api.Network;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.networks.acl.PortAccess;
import dev.pileus.model.networks.acl.PortAccess.Level;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the published ports that the ACLs will block after an edit. A target that is no static
/// address may be any NIC without one, unless that NIC was seen to have other addresses.
///
/// @param disrupted the instances whose traffic the edit limits
/// @param before the writable part of the edited ACL, network, profile or instance
public record BlockedPorts(
        ClusterImage image,
        Set<InstanceKey> disrupted,
        Subject edited,
        Record before,
        Record after) {

    /// What keeps connections from one target.
    ///
    /// @param whole whether it is known to block all of the target's ports
    private record Block(List<String> acls, boolean whole) {}

    List<Effect> effects() {
        return image.definitions().networks().stream().flatMap(this::on).toList();
    }

    private Stream<Effect> on(Network network) {
        var routes = PortRoute.on(network, image);
        if (routes.isEmpty()) {
            return Stream.empty();
        }
        var book = AddressBook.configured(network, image);
        return routes.stream().flatMap(route -> outage(route, book).stream());
    }

    private Optional<Effect> outage(PortRoute route, AddressBook book) {
        var blocks =
                route.targets().stream()
                        .flatMap(target -> block(route, target, book).stream())
                        .toList();
        boolean certain = blocks.stream().filter(Block::whole).count() == route.targets().size();
        return blocks.stream()
                .findFirst()
                .map(block -> Phrase.of("networks.plan.blocked", String.join(", ", block.acls())))
                .map(why -> route.outage().certainIf(certain).because(why))
                .or(() -> blockedOnStart(route, book));
    }

    /// Returns a note if the port leads only to stopped instances that the edit closes it for.
    private Optional<Effect> blockedOnStart(PortRoute route, AddressBook book) {
        var member = route.owner().member();
        var denials = new ArrayList<PortAccess>();
        for (var target : route.targets()) {
            book.holder(target.address(), member)
                    .filter(nic -> AddressBook.isOn(nic, member) && !nic.instance().isUp())
                    .flatMap(nic -> newDenial(route, target, nic))
                    .filter(access -> access.level() != Level.PARTLY)
                    .ifPresent(denials::add);
        }
        return denials.stream()
                .findFirst()
                .filter(_ -> denials.size() == route.targets().size())
                .map(access -> Phrase.of("networks.plan.blocked", String.join(", ", access.acls())))
                .map(
                        Effect.of(Effect.Kind.NOTE, route.affected(), "effect.blockedOnStart")
                                ::because);
    }

    private Optional<Block> block(PortRoute route, PortRoute.Target target, AddressBook book) {
        var member = route.owner().member();
        var holder = book.holder(target.address(), member);
        var key = target.address().contains(":") ? "ipv6.address" : "ipv4.address";
        var candidates =
                holder.isPresent()
                        ? holder.stream()
                        : book.nics().stream()
                                .filter(nic -> !nic.keys().containsKey(key))
                                .filter(nic -> !hasOtherAddresses(nic, route, target));
        return candidates
                .filter(nic -> AddressBook.isOn(nic, member) && nic.instance().isUp())
                .filter(nic -> disrupted.contains(InstanceKey.of(nic.instance())))
                .flatMap(nic -> newDenial(route, target, nic).stream())
                .findFirst()
                .map(access ->
                        new Block(
                                access.acls(),
                                holder.isPresent() && access.level() != Level.PARTLY));
    }

    /// Returns whether the NIC had an address of the target's family, but not the target, when the
    /// forward was observed.
    private boolean hasOtherAddresses(AttachedNic nic, PortRoute route, PortRoute.Target target) {
        boolean ipv6 = target.address().contains(":");
        return BridgeForwards.of(image, route.owner().network())
                .filter(bridge -> bridge.forwardsTo(route.owner().member(), target.address()))
                .map(bridge -> bridge.addresses().get(InstanceKey.of(nic.instance())))
                .filter(addresses -> !addresses.contains(target.address()))
                .filter(addresses -> addresses.stream().anyMatch(own -> own.contains(":") == ipv6))
                .isPresent();
    }

    /// Returns a NIC's access after the edit, if that blocks ports which were open.
    private Optional<PortAccess> newDenial(
            PortRoute route, PortRoute.Target target, AttachedNic nic) {
        var later = route.access(target, nic, image, Map.of(edited, after));
        if (later.level().compareTo(Level.PARTLY) < 0) {
            return Optional.empty();
        }
        var earlier = route.access(target, nic, image, Map.of(edited, before)).level();
        return Optional.of(later)
                .filter(_ -> earlier != later.level() && earlier.compareTo(Level.PARTLY) <= 0);
    }
}
