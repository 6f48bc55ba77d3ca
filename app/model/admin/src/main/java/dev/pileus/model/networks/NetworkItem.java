package dev.pileus.model.networks;

import dev.pileus.model.change.NestedSubject;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// A forward, load balancer or peer of a network.
///
/// @param content its writable part
/// @param status empty except for a peer
public record NetworkItem(Id id, Record content, String status, List<String> usedBy) {
    public NetworkItem {
        usedBy = List.copyOf(usedBy);
    }

    /// Identifies an item. The name of a forward or load balancer is its listen address.
    public interface Id extends NestedSubject {
        String network();

        /// Returns the only member that has the item; empty if it is cluster-wide.
        default String member() {
            return "";
        }

        @Override
        default Entity.Network parent() {
            return new Entity.Network(project(), network());
        }

        default Phrase title() {
            return withMember(name());
        }

        /// Appends the member to a text, if there is one.
        default Phrase withMember(String text) {
            return member().isEmpty()
                    ? Phrase.verbatim(text)
                    : Phrase.of("networks.on", text, member());
        }
    }
}
