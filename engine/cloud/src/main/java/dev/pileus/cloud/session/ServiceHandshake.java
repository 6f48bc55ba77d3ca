package dev.pileus.cloud.session;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.cloud.wire.FrameChannel;
import dev.pileus.cloud.wire.RemoteCloudHost;
import java.io.IOException;
import java.util.Optional;

/// The handshake messages that follow the [Greeting] of `cloud serve`, and the client's side of
/// that handshake.
final class ServiceHandshake {
    private ServiceHandshake() {}

    /// The client's request for admission to `cloud serve`.
    ///
    /// @param target the cluster member to which the calls of a unix socket client are to be
    ///   forwarded; empty for the member that receives this request
    record Request(int protocol, Optional<Target> target) {}

    record Target(String member, ServiceAddress address) {}

    /// The reply of `cloud serve`, which admits the client or gives the reason for refusing it.
    record Answer(Optional<Notice> refusal, boolean connectionLost) {
        static final Answer ADMITTED = new Answer(Optional.empty(), false);

        static Answer refusing(CloudException reason) {
            return new Answer(Optional.of(reason.notice()), reason.isConnectionLost());
        }
    }

    /// Runs the client's handshake with a member's `cloud serve`, whose identity the caller has
    /// verified, and returns a proxy for remote calls to it. Closes the channel on failure.
    ///
    /// @param name of the member, for messages
    /// @throws CloudException if `cloud serve` refuses the client
    static CloudHost open(FrameChannel channel, String name, Optional<Target> target)
            throws IOException {
        try {
            var greeting = channel.read(Greeting.class);
            if (greeting.protocol() != Greeting.PROTOCOL) {
                throw CloudException.of("session.refused.protocol", name);
            }
            channel.write(new Request(Greeting.PROTOCOL, target));
            var answer = channel.read(Answer.class);
            if (answer.refusal().isPresent()) {
                throw answer.connectionLost()
                        ? CloudException.connectionLost(answer.refusal().get(), null)
                        : new CloudException(answer.refusal().get());
            }
            return RemoteCloudHost.over(channel, name);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }
}
