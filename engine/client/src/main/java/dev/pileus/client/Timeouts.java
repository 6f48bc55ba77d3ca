package dev.pileus.client;

import java.time.Duration;

/// How long a request may take.
///
/// @param connect for the TCP connection to one endpoint
/// @param read between two bytes of an answer, TLS handshake included
/// @param total for the whole request, all endpoints that are tried included
/// @param listing takes the place of `read` and `total` in a listing of instances or volumes, for
///   as long as the server answers other requests
public record Timeouts(Duration connect, Duration read, Duration total, Duration listing) {
    public static final Timeouts DEFAULT =
            new Timeouts(
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(60),
                    Duration.ofMinutes(5));

    public Timeouts {
        for (var duration : new Duration[] {connect, read, total, listing}) {
            if (duration.isNegative() || duration.isZero()) {
                throw new IllegalArgumentException("A time limit must be positive");
            }
        }
    }

    /// Creates timeouts in which a listing has no more time than any other request.
    public Timeouts(Duration connect, Duration read, Duration total) {
        this(connect, read, total, total);
    }

    public Timeouts withListing(Duration other) {
        return new Timeouts(connect, read, total, other);
    }

    /// Returns a copy whose read and total timeouts are raised, if shorter, so that the server has
    /// at least `answer` to respond.
    public Timeouts patient(Duration answer) {
        var whole = answer.plus(connect);
        return new Timeouts(
                connect, longer(read, answer), longer(total, whole), longer(listing, whole));
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) >= 0 ? a : b;
    }
}
