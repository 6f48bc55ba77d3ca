package dev.pileus.cli.init;

import dev.pileus.api.JoinToken;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.init.ClusterSetup.TargetMember;
import dev.pileus.cli.init.FanQuestions.InterfaceAddress;
import dev.pileus.cli.init.Interview.InitEnvironment;
import dev.pileus.client.ClientException;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.client.ServerClient;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Provides the environment of interactive `init` from the selected member and its host.
final class ThisHost implements InitEnvironment {
    private static final String LOOPBACK = "127.0.0.1";

    private final ServerApi member;
    private final Path directory;

    ThisHost(ServerApi member, Path directory) {
        this.member = member;
        this.directory = directory;
    }

    @Override
    public String hostName() {
        return member.server().get().environment().serverName();
    }

    @Override
    public String address() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address ->
                            !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .min((a, b) ->
                            Boolean.compare(a instanceof Inet6Address, b instanceof Inet6Address))
                    .map(InetAddress::getHostAddress)
                    .map(text -> text.split("%", 2)[0])
                    .map(text -> text.contains(":") ? "[" + text + "]" : text)
                    .orElse(LOOPBACK);
        } catch (SocketException e) {
            return LOOPBACK;
        }
    }

    @Override
    public List<InterfaceAddress> ipv4Addresses(String host) {
        var named = resolve(host);
        try {
            var routes = Files.readString(Path.of("/proc/net/route"));
            var own = new ArrayList<InterfaceAddress>();
            for (var link : NetworkInterface.networkInterfaces().toList()) {
                // Looks for a default route on this interface: its destination, the second column
                // of `/proc/net/route`, is zero.
                var hasGateway = routes.contains("\n" + link.getName() + "\t00000000\t");
                for (var one : link.getInterfaceAddresses()) {
                    if (one.getAddress() instanceof Inet4Address ip && !ip.isLoopbackAddress()) {
                        own.add(
                                named.contains(ip) ? 0 : own.size(),
                                new InterfaceAddress(
                                        ip.getHostAddress(),
                                        one.getNetworkPrefixLength(),
                                        hasGateway));
                    }
                }
            }
            return own;
        } catch (IOException e) {
            throw new CommandException(
                    "this host's addresses cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public String poolDirectory() {
        return directory.resolve("storage-pools").toString();
    }

    @Override
    public List<String> storageDrivers(boolean remote) {
        return member.server().get().environment().storageSupportedDrivers().stream()
                .filter(driver -> Boolean.TRUE.equals(driver.remote()) == remote)
                .map(driver -> driver.name())
                .toList();
    }

    /// Returns the default size of a pool's loop file in GiB: a fifth of the free space, between 5
    /// and 30, as the daemon would choose.
    @Override
    public long usualLoopSize() {
        return Math.clamp((directory.toFile().getUsableSpace() >> 30) / 5, 5, 30);
    }

    @Override
    public InterfaceKind interfaceKind(String name) {
        return member.networks().list("default").stream()
                .filter(network -> network.name().equals(name))
                .findFirst()
                .map(network ->
                        network.type().equals("bridge")
                                ? InterfaceKind.BRIDGE
                                : InterfaceKind.OTHER)
                .orElse(InterfaceKind.MISSING);
    }

    /// Redeems a join token at the cluster on behalf of the member. Authenticates with the member's
    /// own TLS key, so it needs only read access to that key file.
    @Override
    public Invitation redeem(JoinToken token) {
        var target = TargetMember.of(token);
        try {
            var identity = IdentityFiles.named(directory, "server").load();
            var settings =
                    ClientSettings.https(
                            List.of(Endpoint.parse(target.address())),
                            ServerTrust.pinned(Fingerprint.parse(token.fingerprint())),
                            identity);
            try (var cluster = ServerClient.open(settings)) {
                cluster.certificates().addMemberWithToken(token.serverName(), token.encode());
                return new Invitation(target, cluster.cluster().get().memberConfig());
            }
        } catch (IdentityException e) {
            throw new CommandException(
                    "the member's own certificate cannot be read: " + e.getMessage(), e);
        } catch (ClientException e) {
            throw new CommandException("the cluster refuses the token: " + e.getMessage(), e);
        }
    }
}
