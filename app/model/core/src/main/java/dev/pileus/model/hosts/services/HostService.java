package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.Collection;
import java.util.Optional;

/// A storage or network service that may depend on the members' hosts. Register it in
/// [HostServices].
public interface HostService {
    /// Returns the name in message keys and saved runs.
    String id();

    default Phrase title() {
        return Phrase.of("services.title." + id());
    }

    /// Returns whether the service works without these members, from what the image holds. Empty if
    /// the cluster does not use it.
    Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away);

    /// Returns whether [#without] needs an answer that only [#ask] gets.
    boolean needsAsking(ClusterImage image, String member);

    /// Asks whether the service works without one member. Blocks, and changes nothing.
    ///
    /// @throws HostInquiry.UnreachableException if the member's host cannot be used
    ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts);
}
