package dev.pileus.model.networks;

import dev.pileus.api.Network;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.networks.acl.AttachedNic;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;

/// Tells what it means that a member has no interface for a network. Only a bridge needs one, and
/// the engine creates that for the first instance.
public final class AbsentInterface {
    private static final int NAMED = 3;

    private AbsentInterface() {}

    /// Returns the state of a network for which a member has answered 404.
    ///
    /// @param member empty on a standalone server
    public static Remark of(Network network, String member, ClusterImage image) {
        var users =
                AttachedNic.on(network, image).stream()
                        .filter(nic -> AddressBook.isOn(nic, member) && nic.instance().isUp())
                        .map(AttachedNic::title)
                        .distinct()
                        .toList();
        if (users.isEmpty()) {
            return Remark.neutral("definitions.traffic.unused");
        }
        return network.type().equals("bridge")
                ? Remark.danger("definitions.traffic.missing", Phrase.firstOf(users, NAMED, ", "))
                : Remark.neutral("definitions.traffic.unreported");
    }
}
