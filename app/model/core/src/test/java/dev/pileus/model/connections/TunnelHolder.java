package dev.pileus.model.connections;

import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.testkit.SshBastion;
import java.io.IOException;
import java.net.InetSocketAddress;

/// Holds connections to a port and a socket until it is killed.
final class TunnelHolder {
    private TunnelHolder() {}

    public static void main(String[] arguments) throws IOException {
        var tunnel =
                new SshTunnel(
                        SshHost.parse(SshBastion.HOST),
                        SshTunnel.program(),
                        Boolean.parseBoolean(arguments[0]));
        tunnel.retain();
        tunnel.toPort(arguments[1]).connect(new InetSocketAddress(0));
        tunnel.toDaemon(arguments[2]).connect(new InetSocketAddress(0));
        IO.println("open");
        IO.readln();
    }
}
