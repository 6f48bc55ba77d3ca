package dev.pileus.model.join.token;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.model.members.tokens.JoinPlacement;
import java.util.List;

/// A join token, with the failure domain and cluster groups that were stored for the joining
/// server.
public record JoinInvitation(JoinPlacement placement, JoinToken token) {
    /// The server to issue a token for.
    ///
    /// @param settings the member-specific keys that have a value
    public record Request(
            String name,
            String failureDomain,
            List<String> groups,
            List<MemberConfigKey> settings) {
        public Request {
            groups = List.copyOf(groups);
            settings = List.copyOf(settings);
        }
    }
}
