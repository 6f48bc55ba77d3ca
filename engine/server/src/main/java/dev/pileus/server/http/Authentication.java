package dev.pileus.server.http;

import dev.pileus.domain.caller.Caller;

/// Identifies the caller behind a connection. Called for every request, so that revoking a
/// certificate takes effect at once.
@FunctionalInterface
public interface Authentication {
    Caller identify(ConnectionPeer peer);
}
