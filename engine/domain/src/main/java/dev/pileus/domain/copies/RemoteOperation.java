package dev.pileus.domain.copies;

import dev.pileus.api.ApiException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// An operation of another server that waits for a connection, as a client names it: the `source`
/// of a pull or the `target` of a push.
///
/// @param operation its URL
/// @param certificate of that server, as PEM
/// @param secrets by the name of their websocket
public record RemoteOperation(String operation, String certificate, Map<String, String> secrets) {
    private static final Pattern URL =
            Pattern.compile("https://[^/?#@]+/1\\.0/operations/[0-9a-fA-F-]{36}");

    public RemoteOperation {
        operation = Objects.requireNonNullElse(operation, "");
        certificate = Objects.requireNonNullElse(certificate, "");
        secrets = secrets == null ? Map.of() : Map.copyOf(secrets);
    }

    /// Returns the operation's URL.
    ///
    /// @throws ApiException 400 if it is no URL of an operation
    public URI url() {
        try {
            var url = new URI(operation);
            if (URL.matcher(operation).matches() && url.getHost() != null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Falls through to the 400 error for a malformed operation URL.
        }
        throw new ApiException(
                400, "The operation of the other server must be https://HOST/1.0/operations/ID");
    }

    /// Returns the secret of one of the operation's websockets.
    ///
    /// @throws ApiException 400 if the request lacks it
    String secret(String socket) {
        var secret = secrets.getOrDefault(socket, "");
        if (secret.isEmpty()) {
            throw new ApiException(
                    400, "The secret \"%s\" of the other server is missing".formatted(socket));
        }
        return secret;
    }

    /// Returns a text with the operation's URL, without the websocket secrets.
    @Override
    public String toString() {
        return "RemoteOperation[" + operation + "]";
    }
}
