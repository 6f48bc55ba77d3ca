package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The fields that a `source` of the type `migration` adds to a request for a new instance or
/// volume.
///
/// @param mode `pull` to connect to the source, or `push` to wait for it or for a relaying client
public record ReceiveRequest(
        @Nullable String mode, String operation, String certificate, Map<String, String> secrets) {
    /// The value of `source.type` in a request that receives an instance or volume from another
    /// server.
    public static final String TYPE = "migration";

    /// Returns the operation to connect to; empty for a push.
    ///
    /// @throws ApiException 400 for an unknown mode
    Optional<RemoteOperation> remote() {
        return switch (mode) {
            case "pull" -> Optional.of(new RemoteOperation(operation, certificate, secrets));
            case "push" -> Optional.empty();
            case null, default ->
                    throw new ApiException(400, "The mode of a migration must be pull or push");
        };
    }

    /// Returns a text with the request's mode, without the websocket secrets.
    @Override
    public String toString() {
        return "ReceiveRequest[" + mode + "]";
    }
}
