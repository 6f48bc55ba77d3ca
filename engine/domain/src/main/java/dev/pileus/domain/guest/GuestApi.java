package dev.pileus.domain.guest;

/// Answers the requests that containers send to their guest sockets. Thread-safe.
@FunctionalInterface
public interface GuestApi {
    /// Answers a `GET` request that a container has sent to its guest socket.
    ///
    /// @param handle the container that owns the socket
    /// @param path decoded, without a query; untrusted
    Reply get(String handle, String path);

    /// An HTTP response.
    record Reply(int status, String contentType, String body) {
        /// Returns an error with a message in plain text.
        public static Reply error(int status, String message) {
            return new Reply(status, "text/plain; charset=utf-8", message + "\n");
        }
    }
}
