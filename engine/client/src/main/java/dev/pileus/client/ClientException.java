package dev.pileus.client;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Thrown when a request fails. Branch on [#failure()]; the message is one English sentence with
/// the request, the endpoint and the server's error text, and never holds a secret.
public final class ClientException extends RuntimeException {
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;

    private static final long serialVersionUID = 1L;

    private final transient Failure failure;
    private final transient Endpoint endpoint;
    private final String request;

    ClientException(Failure failure, Endpoint endpoint, String request, @Nullable Throwable cause) {
        super(request + " at " + endpoint + ": " + describe(failure), cause);
        this.failure = failure;
        this.endpoint = endpoint;
        this.request = request;
    }

    public Failure failure() {
        return failure;
    }

    /// Returns the endpoint that failed. If several did, it is the one with the most informative
    /// failure, and the others are suppressed exceptions.
    public Endpoint endpoint() {
        return endpoint;
    }

    /// Returns the method and path of the failed request, such as `GET /1.0/cluster`.
    public String request() {
        return request;
    }

    /// Returns why the request failed, in English, without the request, endpoint and HTTP status.
    public String reason() {
        return failure instanceof Failure.Refused refused ? refused.text() : describe(failure);
    }

    /// Whether the server refused with this HTTP status. False for a failed background operation.
    public boolean isRefusal(int status) {
        return failure instanceof Failure.Refused refused && refused.status() == status;
    }

    /// Returns whether the server answered 404 Not Found.
    public boolean isNotFound() {
        return isRefusal(NOT_FOUND);
    }

    /// Returns whether the server answered 400 Bad Request.
    public boolean isBadRequest() {
        return isRefusal(BAD_REQUEST);
    }

    /// Returns whether the server is standalone, and so refuses to list members and groups
    /// (contract 9.1).
    public boolean isNotClustered() {
        return failure instanceof Failure.Refused(_, var text)
                && text.toLowerCase(Locale.ROOT).contains("not clustered");
    }

    /// Returns whether no connection was made, directly or over ssh.
    public boolean isUnreachable() {
        return failure instanceof Failure.Unreachable || failure instanceof Failure.SshFailed;
    }

    /// Returns whether the client's certificate, secret or login is not accepted.
    public boolean isUnauthenticated() {
        return failure instanceof Failure.NotTrusted || failure instanceof Failure.LoginFailed;
    }

    /// Returns whether the request may have taken effect, or still may, without confirmation: after
    /// a timeout, a lost connection or an interrupt.
    public boolean isOutcomeUnknown() {
        return switch (failure) {
            case Failure.NoAnswer _, Failure.ConnectionLost _, Failure.Interrupted _ -> true;
            default -> false;
        };
    }

    private static String describe(Failure failure) {
        return switch (failure) {
            case Failure.SshFailed(var problem) -> "no connection (" + problem + ")";
            case Failure.Unreachable(var reason, var detail) ->
                    switch (reason) {
                        case HOST_UNKNOWN -> "unknown host (" + detail + ")";
                        case REFUSED -> "nothing listens there";
                        case TIMED_OUT -> "no connection in time";
                        case NETWORK -> "no connection (" + detail + ")";
                        case NO_SOCKET -> "there is no such socket";
                        case SOCKET_FORBIDDEN -> "no permission to open the socket";
                    };
            case Failure.NoAnswer n -> "connected, but no answer in time";
            case Failure.ConnectionLost(var detail) -> "connection lost (" + detail + ")";
            case Failure.NotAServer(var detail) -> "not an Incus or LXD server (" + detail + ")";
            case Failure.UntrustedServer u -> "unexpected server certificate";
            case Failure.NotTrusted(var text) -> text;
            case Failure.LoginFailed login -> login.text();
            case Failure.Refused(var status, var text) -> text + " (" + status + ")";
            case Failure.OperationFailed(var text) -> text;
            case Failure.Unreadable(var detail) -> "unreadable answer (" + detail + ")";
            case Failure.TooLarge large -> "unreadable answer (" + large.detail() + ")";
            case Failure.Interrupted i -> "interrupted";
        };
    }
}
