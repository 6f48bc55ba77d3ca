package dev.pileus.domain.peers;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/// A request from one cluster member to another, sent as JSON. Each message is a record declared
/// next to the feature that handles it, with its name on the wire in `@JsonTypeName`.
///
/// @param <A> the response type: [Done] for an empty response, [Content] for a stream
public interface Message<A> {
    /// The timeout for queries that a user waits for, where a partial result is better than a late
    /// one.
    Duration GLANCE = Duration.ofSeconds(5);

    Class<A> answer();

    /// Returns how long the sender waits for the response; 30 seconds by default.
    default Duration timeout() {
        return Duration.ofSeconds(30);
    }

    /// Marks the messages that must work between members of different versions during an upgrade. A
    /// member answers them in every [PeerProtocol] version, also while it waits for the upgrade, so
    /// they may only ever gain optional fields.
    interface Unversioned {}

    /// A message whose response only reports success.
    interface Command extends Message<Done> {
        @Override
        default Class<Done> answer() {
            return Done.class;
        }
    }

    /// An empty response that reports success.
    record Done() {}

    /// A response that is streamed as raw bytes.
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream output) throws IOException;
    }
}
