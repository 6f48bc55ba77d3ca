package dev.pileus.model.cluster;

import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.route.SshProblem;
import dev.pileus.trust.Fingerprint;
import java.net.HttpURLConnection;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Optional;

/// The reason why a server cannot be read, as a closed set of cases that `LinkTexts` localises.
/// `words` is the original message of the server or the system, shown as details.
public sealed interface Trouble {
    String words();

    /// Returns whether the server denies access, or the console has no usable login.
    default boolean isDenial() {
        return this instanceof NotTrusted || this instanceof LoginFailed;
    }

    /// Returns whether the message itself says that the database has no leader. A timeout or a
    /// failed transaction only suggests it.
    default boolean namesMissingLeader() {
        return namesMissingLeader(words());
    }

    /// Returns whether the message says that the server's own time limit has passed.
    default boolean namesServerTimeout() {
        return namesServerTimeout(words());
    }

    /// Returns whether the message says that the server has broken the request off, as a daemon
    /// does when it stops.
    default boolean namesCancellation() {
        return words().contains("context canceled");
    }

    /// No connection to any known address.
    record Unreachable(Cause cause, String words) implements Trouble {
        /// Why the connection could not be established.
        public enum Cause {
            HOST_UNKNOWN,
            NOTHING_LISTENS,
            TIMED_OUT,
            NETWORK,
            NO_SOCKET,
            SOCKET_FORBIDDEN;

            static Cause of(Failure.Unreachable.Reason reason) {
                return switch (reason) {
                    case HOST_UNKNOWN -> HOST_UNKNOWN;
                    case REFUSED -> NOTHING_LISTENS;
                    case TIMED_OUT -> TIMED_OUT;
                    case NETWORK -> NETWORK;
                    case NO_SOCKET -> NO_SOCKET;
                    case SOCKET_FORBIDDEN -> SOCKET_FORBIDDEN;
                };
            }
        }
    }

    /// ssh has made no connection, for a fault of its tunnel or of the daemon behind it.
    record SshFailed(SshProblem problem, String words) implements Trouble {}

    /// Connected, but no complete answer: a hung or stopped daemon, a frozen host.
    record NoAnswer(String words) implements Trouble {}

    /// The endpoint is not an Incus or LXD server, or its response cannot be parsed.
    record NotAServer(String words) implements Trouble {}

    /// The response exceeds a limit of the client.
    record TooLarge(Failure.TooLarge failure, String words) implements Trouble {}

    /// A member answers, but its database has no leader: too few database members are alive.
    record NoLeader(String words) implements Trouble {}

    /// The server presents a certificate that is not the pinned one: it was replaced, or the
    /// connection is intercepted.
    ///
    /// @param pinned empty when nothing is pinned for this server
    record UnknownCertificate(String words, Optional<Fingerprint> pinned, X509Certificate presented)
            implements Trouble {}

    /// The server does not trust the client certificate, or denies access to the resource.
    record NotTrusted(String words) implements Trouble {}

    /// The console has no usable login, which is no evidence against a member.
    record LoginFailed(Failure.LoginFailed failure) implements Trouble {
        @Override
        public String words() {
            return failure.text();
        }
    }

    /// The server responded with any other error status.
    record Refused(int status, String words) implements Trouble {}

    /// Classifies an error response by its status and message.
    ///
    /// @param status HTTP status
    static Trouble refused(int status, String words) {
        if (status == 401 || status == 403) {
            return new NotTrusted(words);
        }
        return status >= 500 && isNoLeaderMessage(words)
                ? new NoLeader(words)
                : new Refused(status, words);
    }

    /// Classifies a failure of the client.
    static Trouble of(ClientException failed) {
        var words = failed.reason() + " · " + failed.request() + " · " + failed.endpoint();
        return switch (failed.failure()) {
            case Failure.Unreachable(var reason, var detail) ->
                    new Unreachable(Unreachable.Cause.of(reason), words);
            case Failure.SshFailed(var problem) -> new SshFailed(problem, words);
            case Failure.NoAnswer silent -> new NoAnswer(words);
            case Failure.ConnectionLost lost -> new NoAnswer(words);
            case Failure.Interrupted interrupted -> new NoAnswer(words);
            case Failure.NotAServer other -> new NotAServer(words);
            case Failure.Unreadable other -> new NotAServer(words);
            case Failure.TooLarge large -> new TooLarge(large, words);
            case Failure.UntrustedServer(var presented, var pinned) ->
                    new UnknownCertificate(words, pinned, presented);
            case Failure.NotTrusted(var text) -> new NotTrusted(text);
            case Failure.LoginFailed login -> new LoginFailed(login);
            case Failure.Refused(var status, var text) -> refused(status, text);
            case Failure.OperationFailed(var text) ->
                    refused(HttpURLConnection.HTTP_INTERNAL_ERROR, text);
        };
    }

    /// Matches the error messages of servers without a database leader; some requests answer 500,
    /// others 503 (contract 12.4).
    private static boolean isNoLeaderMessage(String words) {
        return namesMissingLeader(words)
                || namesServerTimeout(words)
                || words.toLowerCase(Locale.ROOT).contains("failed to begin transaction");
    }

    private static boolean namesMissingLeader(String words) {
        var lower = words.toLowerCase(Locale.ROOT);
        return lower.contains("raft cluster is unavailable")
                || lower.contains("leader server found")
                || lower.contains("failed to get leader address")
                || lower.contains("lost leadership");
    }

    private static boolean namesServerTimeout(String words) {
        return words.toLowerCase(Locale.ROOT).contains("context deadline exceeded");
    }

    /// Thrown when a `ClusterSource` cannot read.
    final class TroubleException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Trouble trouble;

        public TroubleException(Trouble trouble, Throwable cause) {
            super(trouble.words(), cause);
            this.trouble = trouble;
        }

        public Trouble trouble() {
            return trouble;
        }
    }
}
