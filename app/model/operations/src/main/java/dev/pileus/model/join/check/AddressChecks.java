package dev.pileus.model.join.check;

import dev.pileus.base.IpLiterals;
import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.Dial;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.ServerSurvey;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks the address at which a server joins, and that it and the members reach each other.
public record AddressChecks(ClusterImage cluster, ServerSurvey server, HostAddress address) {
    /// The most members that the server's host connects to, all at once.
    private static final int MOST_DIALLED = 32;

    /// Returns the addresses to dial from a joining host: of members that answer, those with the
    /// database first.
    public static List<HostAddress> peers(ClusterImage cluster) {
        return cluster.members().stream()
                .filter(MemberImage::answers)
                .map(MemberImage::member)
                .sorted(Comparator.comparing(member -> !member.database()))
                .limit(MOST_DIALLED)
                .flatMap(member -> HostAddress.tryParse(member.url()).stream())
                .toList();
    }

    /// Checks the address itself.
    ///
    /// @param replaced the member whose address becomes free; may be empty
    public JoinCheck own(String replaced) {
        var text = address.toString();
        var topic = Topic.of("address").comparing(text, "");
        for (var member : cluster.members()) {
            if (!member.name().equals(replaced)
                    && HostAddress.tryParse(member.member().url()).equals(Optional.of(address))) {
                return topic.comparing(text, member.name())
                        .obstacle("addressTaken", text, member.name());
            }
        }
        var configured = server.setting(ServerSurvey.CLUSTER_ADDRESS);
        if (!configured.isEmpty() && !ServerSurvey.covers(configured, address)) {
            return topic.obstacle("addressNotCovered", text, configured);
        }
        if ((server.lacks(address) && !server.host().interfaces().isEmpty())
                || address.ip().filter(InetAddress::isAnyLocalAddress).isPresent()) {
            return topic.obstacle("addressForeign", text);
        }
        if (address.ip().filter(this::isOutOfReach).isPresent()) {
            return topic.obstacle("addressLocal", text);
        }
        if (server.lacks(address)
                && !server.image().server().environment().addresses().contains(text)) {
            return topic.unchecked("addressUnknown", text);
        }
        return server.host().listeners().stream()
                        .anyMatch(listener -> ServerSurvey.covers(listener.address(), address))
                ? topic.obstacle("portTaken", text)
                : topic.fine();
    }

    /// Checks what an address with a name means on the server, whose daemon listens there, and on a
    /// member, which connects to it.
    ///
    /// @param own the server's host, and `other` the member's, each asked for this address
    public JoinCheck name(HostView own, String member, HostView other) {
        var topic = Topic.of("address").comparing(address.toString(), "");
        var name = address.host();
        if (own.directory().isEmpty()) {
            return topic.unchecked("nameUnknown", name);
        }
        // A daemon listens on the first IPv4 address of a name.
        var bound =
                own.resolved(address).stream()
                        .min(Comparator.comparing(ip -> !(ip instanceof Inet4Address)));
        if (bound.isEmpty()) {
            return topic.obstacle("nameUnresolved", name);
        }
        var text = IpLiterals.text(bound.get());
        var meant = other.resolved(address);
        if (server.listensOnAllAddresses(address) && bound.get().isLoopbackAddress()) {
            // The daemon listens on all addresses already, so only the member's view counts.
            return meant.stream()
                    .map(IpLiterals::text)
                    .filter(ip -> server.lacks(new HostAddress(ip, address.port())))
                    .findFirst()
                    .map(ip -> topic.obstacle("nameDiffers", name, text, member, ip))
                    .orElseGet(topic::fine);
        }
        if (isOutOfReach(bound.get()) || server.lacks(new HostAddress(text, address.port()))) {
            return topic.obstacle("nameElsewhere", name, text);
        }
        return meant.isEmpty() || meant.contains(bound.get())
                ? topic.fine()
                : topic.obstacle(
                        "nameDiffers", name, text, member, IpLiterals.text(meant.getFirst()));
    }

    /// Members of one computer, as in the sandbox, do reach a loopback address.
    private boolean isOutOfReach(InetAddress ip) {
        return ip.isLinkLocalAddress()
                || (ip.isLoopbackAddress()
                        && peers(cluster).stream()
                                .noneMatch(peer ->
                                        peer.ip()
                                                .filter(InetAddress::isLoopbackAddress)
                                                .isPresent()));
    }

    /// Checks the way from the server to the members.
    public JoinCheck outbound() {
        var topic = Topic.of("outbound");
        var peers = peers(cluster);
        var closed =
                peers.stream()
                        .filter(peer -> server.host().dial(peer).orElse(Dial.OPEN) != Dial.OPEN)
                        .map(HostAddress::toString)
                        .toList();
        if (!closed.isEmpty()) {
            return topic.obstacle("outbound", JoinCheck.some(closed));
        }
        return peers.stream().allMatch(peer -> server.host().dial(peer).isPresent())
                ? topic.fine()
                : topic.unchecked("outboundUnknown");
    }

    /// Checks the way from one member to the server. Before the server listens, a refusal shows
    /// that its host was reached.
    public JoinCheck inbound(String member, HostView view) {
        var topic = Topic.of("inbound");
        boolean listens =
                Stream.of(ServerSurvey.API_ADDRESS, ServerSurvey.CLUSTER_ADDRESS)
                        .anyMatch(key -> ServerSurvey.covers(server.setting(key), address));
        var result = view.dial(address);
        if (result.isEmpty()) {
            return topic.unchecked("inboundUnknown", address.toString());
        }
        return result.get() == Dial.OPEN || (result.get() == Dial.REFUSED && !listens)
                ? topic.fine()
                : topic.obstacle("inbound", member, address.toString());
    }
}
