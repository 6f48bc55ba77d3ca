package dev.pileus.model.members.tokens;

import dev.pileus.api.JoinToken;
import dev.pileus.client.JoinTokenCalls;
import dev.pileus.model.cluster.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A server that has a join token, or has begun to join the cluster.
///
/// @param failureDomain the failure domain that it will be assigned to
/// @param token its join token; empty once the token was used
public record ExpectedMember(
        String name, String failureDomain, List<String> groups, Optional<JoinToken> token) {
    /// The failure domain and the cluster group that servers assign to a new member.
    public static final String DEFAULT = "default";

    public ExpectedMember {
        groups = List.copyOf(groups);
    }

    /// Returns the servers that are expected to join and are not members yet, sorted by name.
    public static List<ExpectedMember> of(ClusterImage image) {
        var expected = new ArrayList<ExpectedMember>();
        var placements =
                JoinPlacement.in(image.server()).stream()
                        .collect(Collectors.toMap(JoinPlacement::name, placement -> placement));
        for (var token : JoinTokenCalls.among(image.operations())) {
            // Uses the stored failure domain and groups only if their expiry matches the token's,
            // since they may be left from an earlier token for the same name.
            var placement =
                    Optional.ofNullable(placements.remove(token.serverName()))
                            .filter(one -> one.expiresAt().equals(token.expiresAt()));
            expected.add(
                    new ExpectedMember(
                            token.serverName(),
                            placement.map(JoinPlacement::failureDomain).orElse(DEFAULT),
                            placement.map(JoinPlacement::groups).orElse(List.of(DEFAULT)),
                            Optional.of(token)));
        }
        // Also lists as expected the servers that are in the middle of joining. Their token is used
        // up, so they are recognised by their certificate in the trust store.
        placements.values().stream()
                .filter(placement -> placement.certificate(image.certificates()).isPresent())
                .map(placement ->
                        new ExpectedMember(
                                placement.name(),
                                placement.failureDomain(),
                                placement.groups(),
                                Optional.empty()))
                .forEach(expected::add);
        return expected.stream()
                .filter(one -> image.member(one.name()).isEmpty())
                .sorted((one, other) -> one.name().compareTo(other.name()))
                .toList();
    }
}
