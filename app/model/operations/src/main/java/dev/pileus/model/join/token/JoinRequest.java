package dev.pileus.model.join.token;

import dev.pileus.api.JoinToken;
import dev.pileus.api.MemberConfigKey;
import java.util.List;

/// A server to join through its own API.
///
/// @param target the socket path, connection name or address of the server
/// @param address where the other members will reach it
/// @param clears whether to join even if that erases the server's storage pools
public record JoinRequest(
        String target,
        String address,
        JoinToken token,
        List<MemberConfigKey> config,
        boolean clears) {
    public JoinRequest {
        config = List.copyOf(config);
    }
}
