package dev.pileus.server.http;

/// Forwards requests to other members and relays their responses.
public interface Forwarder {
    /// Forwards the request to another member and returns its response.
    ///
    /// @param member the member's name, as in `?target=`
    /// @throws dev.pileus.api.ApiException 404 if there is no such member
    ApiResponse forward(Request request, String member);

    /// Sends a new `POST` to another member on behalf of the request's caller, and returns its
    /// response.
    ///
    /// @param path with its query, such as `/internal/instances/c1`
    /// @param document body of a `POST`
    /// @throws dev.pileus.api.ApiException 500 where the member cannot be reached
    ApiResponse commission(Request request, String member, String path, Object document);
}
