package dev.pileus.cloud.session;

import dev.pileus.api.ClusterMember;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.ServiceHandshake.Target;
import dev.pileus.cloud.wire.FrameChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;

/// Reaches `cloud serve` for a client of the daemon's unix socket, which has no certificate. This
/// member's service passes the calls for other members on. Thread-safe.
public final class LocalCephServices implements CephServices {
    private final Path socket;

    public LocalCephServices(Path daemonSocket) {
        socket = ServiceSocket.beside(daemonSocket);
    }

    @Override
    public CloudHost open(ClusterMember member) {
        Target target = TlsCephServices.target(member);
        try {
            var channel = FrameChannel.over(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
            return ServiceHandshake.open(channel, target.member(), Optional.of(target));
        } catch (IOException e) {
            throw CloudException.connectionLost(
                    Notice.error(
                            "session.service.noSocket",
                            socket.toString(),
                            ConnectionFailure.reason(e)),
                    e);
        }
    }
}
