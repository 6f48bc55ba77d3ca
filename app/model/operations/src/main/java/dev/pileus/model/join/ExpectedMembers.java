package dev.pileus.model.join;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.JoinTimes;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The servers that are expected to join a cluster, and their states, the same in every view.
///
/// @param own the servers that running plans of this window are joining
public record ExpectedMembers(ClusterImage image, List<ExpectedMember> own) {
    public ExpectedMembers {
        own = List.copyOf(own);
    }

    /// Returns the servers sorted by name. Those that this window is joining replace the entries of
    /// their tokens, which tell no placement.
    public List<ExpectedMember> all() {
        var byName = new TreeMap<String, ExpectedMember>();
        Stream.concat(ExpectedMember.of(image).stream(), own.stream())
                .filter(server -> image.member(server.name()).isEmpty())
                .forEach(server -> byName.put(server.name(), server));
        return List.copyOf(byName.values());
    }

    public Optional<ExpectedMember> named(String name) {
        return all().stream().filter(server -> server.name().equals(name)).findFirst();
    }

    /// Returns how far a server has come. A join that this window runs never counts as stalled.
    public Phrase state(ExpectedMember server, Instant now) {
        if (server.token().isPresent()) {
            if (TokenCertificates.isOutdated(server.token().get().fingerprint(), image)) {
                return Phrase.of("map.expected.outdated");
            }
            boolean expired = server.token().get().isExpired(now);
            return Phrase.of(expired ? "map.expected.expired" : "map.expected.waiting");
        }
        return JoinTimes.stalledSince(image, server.name(), now)
                .filter(_ -> !own.contains(server))
                .map(since -> Phrase.of("map.expected.stalled", since))
                .orElse(Phrase.of("map.expected.joining"));
    }
}
