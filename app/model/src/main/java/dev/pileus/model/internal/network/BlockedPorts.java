package dev.pileus.model.internal.network;

import dev.pileus.api.Network;
import dev.pileus.model.internal.effect.Effect;
import dev.pileus.model.internal.network.acl.PortAccess;
import dev.pileus.model.internal.network.acl.PortAccess.Level;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the published ports that the ACLs will block after an edit. Plans do not know the leases,
/// so it sees only targets with a static address.
///
/// @param image needs only the instances whose traffic the edit limits
/// @param before the writable part of the edited ACL, network, profile or instance
public record BlockedPorts(ClusterImage image, Subject edited, Record before, Record after) {
    public List<Effect> effects() {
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

    /// The outage is certain if all ports of all targets are blocked.
    private Optional<Effect> outage(PortRoute route, AddressBook book) {
        var blocked =
                route.targets().stream()
                        .flatMap(target -> newBlock(route, target, book).stream())
                        .toList();
        long whole = blocked.stream().filter(access -> access.level() != Level.PARTLY).count();
        return blocked.stream()
                .findFirst()
                .map(access -> Phrase.of("networks.plan.blocked", String.join(", ", access.acls())))
                .map(why -> route.outage().certainIf(whole == route.targets().size()).because(why));
    }

    private Optional<PortAccess> newBlock(
            PortRoute route, PortRoute.Target target, AddressBook book) {
        var member = route.owner().member();
        return book.holder(target.address(), member)
                .filter(nic -> AddressBook.isOn(nic, member) && nic.instance().isUp())
                .flatMap(nic -> {
                    var earlier = route.access(target, nic, image, Map.of(edited, before)).level();
                    return Optional.of(route.access(target, nic, image, Map.of(edited, after)))
                            .filter(later -> later.level().compareTo(Level.PARTLY) >= 0)
                            .filter(later -> later.level() != earlier)
                            .filter(_ -> earlier.compareTo(Level.PARTLY) <= 0);
                });
    }
}
