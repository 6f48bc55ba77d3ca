package dev.pileus.cloud.session;

import dev.pileus.api.ClusterMember;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.cloud.CephServices;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.session.ServiceHandshake.Target;
import dev.pileus.cloud.wire.FrameChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;

/// Connects to a member's `cloud serve` through the local unix socket, for a client that has no
/// certificate. The local member's service relays the calls for other members. Thread-safe.
public final class LocalCephServices implements CephServices {
    private final String socket;
    private final Opener opener;

    private interface Opener {
        FrameChannel open() throws IOException;
    }

    public LocalCephServices(Path daemonSocket) {
        var path = ServiceSocket.beside(daemonSocket);
        socket = path.toString();
        opener = () -> FrameChannel.over(SocketChannel.open(UnixDomainSocketAddress.of(path)));
    }

    /// Uses the socket on the host whose daemon is reached over ssh.
    public LocalCephServices(SshTunnel tunnel) {
        socket = tunnel.host() + " " + ServiceSocket.NAME;
        opener =
                () -> {
                    var remote = tunnel.besideDaemon(ServiceSocket.NAME);
                    remote.connect(new InetSocketAddress(0));
                    return FrameChannel.over(remote);
                };
    }

    @Override
    public CloudHost open(ClusterMember member) {
        Target target = TlsCephServices.target(member);
        try {
            var channel = opener.open();
            return ServiceHandshake.open(channel, target.member(), Optional.of(target));
        } catch (IOException e) {
            throw CloudException.connectionLost(
                    Notice.error("session.service.noSocket", socket, ConnectionFailure.reason(e)),
                    e);
        }
    }
}
