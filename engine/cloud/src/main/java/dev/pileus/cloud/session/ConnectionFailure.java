package dev.pileus.cloud.session;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Objects;

/// Puts the failure of a connection into a few words.
final class ConnectionFailure {
    private ConnectionFailure() {}

    /// Returns the exception's message in English, without control characters that a peer may have
    /// sent.
    static String reason(IOException failure) {
        return failure instanceof UnknownHostException
                ? "unknown host"
                : Objects.requireNonNullElse(
                                failure.getMessage(), failure.getClass().getSimpleName())
                        .replaceAll("\\p{C}", "?");
    }
}
