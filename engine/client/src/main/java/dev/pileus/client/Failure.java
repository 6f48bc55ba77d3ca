package dev.pileus.client;

import dev.pileus.client.login.LoginProblem;
import dev.pileus.client.route.SshProblem;
import dev.pileus.trust.Fingerprint;
import java.security.cert.X509Certificate;
import java.util.Optional;

/// The reason why a request failed. The cases are exhaustive, so that the UI can localise each.
/// Components named `detail` come from the operating system or a library and are English.
public sealed interface Failure {
    /// No connection to the server could be established, so the request was not sent.
    record Unreachable(Reason reason, String detail) implements Failure {
        public enum Reason {
            HOST_UNKNOWN,
            REFUSED,
            TIMED_OUT,
            /// No route, network down, or any other network error.
            NETWORK,
            /// There is no unix socket at the endpoint's path.
            NO_SOCKET,
            /// This user may not open the unix socket.
            SOCKET_FORBIDDEN
        }
    }

    /// ssh has made no connection to the server, so the request was not sent.
    record SshFailed(SshProblem problem) implements Failure {}

    /// Connected, but the response timed out: a hung daemon, a frozen host or a dead link.
    record NoAnswer() implements Failure {}

    /// The connection broke before the answer was complete: usually the daemon stopped. Whether a
    /// change was made is unknown. Also stands for a gateway's 5xx response to a change.
    record ConnectionLost(String detail) implements Failure {}

    /// The service at the endpoint is not an Incus or LXD server.
    record NotAServer(String detail) implements Failure {}

    /// The server's certificate is not the pinned or a trusted one, so the request was not sent.
    ///
    /// @param expected the pinned fingerprint; empty when none is pinned
    record UntrustedServer(X509Certificate presented, Optional<Fingerprint> expected)
            implements Failure {}

    /// The server does not accept this client's certificate, password or token. LXD 5.21 and 6
    /// answer as to a missing right instead, which is [Refused] with 403.
    record NotTrusted(String text) implements Failure {}

    /// The request has no usable login of single sign-on, which says nothing about the server.
    ///
    /// @param detail may be empty
    record LoginFailed(LoginProblem problem, String detail) implements Failure {
        /// Returns the problem and its detail as an English sentence.
        public String text() {
            return problem.describe(detail);
        }
    }

    /// The server returned an error response.
    ///
    /// @param status HTTP status, e.g. 404, 409, 412 (ETag mismatch), 503 (no quorum, starting)
    /// @param text the server's error message
    record Refused(int status, String text) implements Failure {}

    /// The server accepted the request, and its background operation failed or was cancelled.
    /// Unlike after a refusal, a part of the change may have been made.
    ///
    /// @param text the operation's error message
    record OperationFailed(String text) implements Failure {}

    /// The response came from an Incus or LXD server, but cannot be deserialized.
    record Unreadable(String detail) implements Failure {}

    /// The response exceeds a limit of this client.
    record TooLarge(int limit, Unit unit) implements Failure {
        public enum Unit {
            MEBIBYTES,
            ELEMENTS
        }

        /// Names the limit in English.
        public String detail() {
            return "larger than " + limit + (unit == Unit.MEBIBYTES ? " MiB" : " elements");
        }
    }

    /// The calling thread was interrupted (its interrupt flag is set again), or the client was
    /// closed meanwhile. Whether a change was made is unknown.
    record Interrupted() implements Failure {}
}
