package dev.pileus.model.join.server;

import dev.pileus.api.HostDevices;
import dev.pileus.api.Project;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.client.Endpoint;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What was read of a server that is about to join.
///
/// @param endpoint where the console reaches it
/// @param devices empty if the server does not list its disks
/// @param interfaces the addresses of each network interface, by its name
/// @param recovers whether the console may use its [RecoveryScan]
public record ServerSurvey(
        ClusterImage image,
        Endpoint endpoint,
        Optional<HostDevices> devices,
        Map<String, List<Subnet>> interfaces,
        HostView host,
        boolean recovers) {
    public static final String CLUSTER_ADDRESS = "cluster.https_address";
    public static final String API_ADDRESS = "core.https_address";

    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);
    private static final Pattern WILDCARD =
            Pattern.compile("(|\\*|0\\.0\\.0\\.0|\\[::\\]|::)(?::(\\d{1,5}))?");

    /// Reads what the image lacks; blocks.
    public static ServerSurvey read(
            ServerApi server, ClusterImage image, Optional<HostDevices> devices, HostView host) {
        var interfaces = new TreeMap<>(host.interfaces());
        if (interfaces.isEmpty()) {
            devices.ifPresent(
                    listed -> listed.interfaces().forEach(name -> interfaces.put(name, List.of())));
            for (var network : server.networks().list(Project.DEFAULT)) {
                interfaces.put(network.name(), addresses(server, network.name()));
            }
        }
        return new ServerSurvey(
                image,
                server.firstEndpoint(),
                devices,
                interfaces,
                host,
                RecoveryScan.isOffered(server));
    }

    /// Reads the whole state of a server or cluster; blocks.
    ///
    /// @throws FailedException if a part that a join relies on cannot be read
    public static ClusterImage freshImage(ServerApi server, InstantSource time) {
        try {
            return whole(FreshImage.read(server, EnumSet.allOf(Part.class), MEMBER_TIMEOUT, time));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }

    /// Returns an image unless it lacks a part that a join relies on, which would read as "there is
    /// none".
    public static ClusterImage whole(ClusterImage image) {
        if (image.isRestricted()) {
            throw new FailedException(DoubtTexts.of(new Doubt.Restricted()));
        }
        for (var part :
                List.of(
                        Part.SERVER,
                        Part.MEMBERS,
                        Part.INSTANCES,
                        Part.POOLS,
                        Part.NETWORKS,
                        Part.PROFILES,
                        Part.PROJECTS,
                        Part.CERTIFICATES)) {
            var doubt = Doubt.about(image, part);
            if (doubt.isPresent()) {
                throw new FailedException(DoubtTexts.of(doubt.get()));
            }
        }
        return image;
    }

    private static List<Subnet> addresses(ServerApi server, String name) {
        return Reads.attempt(() -> server.networks().state(Project.DEFAULT, name, "")).stream()
                .flatMap(state -> state.addresses().stream())
                .flatMap(address ->
                        Subnet.parse(address.address() + "/" + address.netmask()).stream())
                .toList();
    }

    /// Returns whether every scan of a pool that the server lacks leaves changes on its host, since
    /// there is no shell to see the source first and to remove the scan's folders afterwards.
    public boolean scansOnlyWithConsent() {
        return recovers
                && image.capabilities().storage().scanChangesSource()
                && host.directory().isEmpty();
    }

    /// Returns a server setting; empty if it is not set.
    public String setting(String key) {
        return image.server().config().getOrDefault(key, "");
    }

    /// Returns whether an address is not among those that were read. Only a shell reads them all:
    /// Incus 7 lists no veth interfaces, and IncusOS only those for instances.
    public boolean lacks(HostAddress address) {
        return subnets().findAny().isPresent()
                && address.ip()
                        .filter(ip -> !ip.isLoopbackAddress())
                        .filter(ip -> subnets().map(Subnet::address).noneMatch(ip::equals))
                        .isPresent();
    }

    /// Returns whether the server listens on a wildcard that covers an address.
    public boolean listensOnAllAddresses(HostAddress address) {
        return specific(setting(API_ADDRESS)).isEmpty() && covers(setting(API_ADDRESS), address);
    }

    /// Returns whether a listener on `listening`, which may be a wildcard, accepts connections to
    /// an address.
    public static boolean covers(String listening, HostAddress address) {
        var wildcard = WILDCARD.matcher(listening);
        if (!wildcard.matches()) {
            return HostAddress.tryParse(listening).equals(Optional.of(address));
        }
        return !listening.isEmpty()
                && port(listening) == address.port()
                && !(wildcard.group(1).equals("0.0.0.0") && address.host().contains(":"));
    }

    /// Returns the address at which the members can best reach the server: the one that is set for
    /// that, the replaced member's, or one in a member's subnet.
    public Optional<HostAddress> suggestAddress(
            Optional<HostAddress> former, List<HostAddress> members) {
        int port = port(setting(API_ADDRESS));
        var listening = specific(setting(API_ADDRESS));
        var ips = members.stream().flatMap(member -> member.ip().stream()).toList();
        var neighbouring =
                subnets()
                        .filter(subnet -> ips.stream().anyMatch(subnet::contains))
                        .map(subnet -> new HostAddress(IpLiterals.text(subnet.address()), port))
                        .toList();
        return specific(setting(CLUSTER_ADDRESS))
                .or(() -> listening.filter(neighbouring::contains))
                .or(() ->
                        former.filter(address ->
                                address.ip().isPresent()
                                        && subnets().findAny().isPresent()
                                        && !lacks(address)))
                .or(() -> neighbouring.stream().findFirst())
                .or(() -> listening)
                .or(() ->
                        endpoint instanceof Endpoint.Https https
                                ? Optional.of(https.address())
                                : former);
    }

    private Stream<Subnet> subnets() {
        return interfaces.values().stream().flatMap(List::stream);
    }

    private static Optional<HostAddress> specific(String listening) {
        return WILDCARD.matcher(listening).matches()
                ? Optional.empty()
                : HostAddress.tryParse(listening);
    }

    private static int port(String listening) {
        var wildcard = WILDCARD.matcher(listening);
        return wildcard.matches() && wildcard.group(2) != null
                ? Integer.parseInt(wildcard.group(2))
                : specific(listening).map(HostAddress::port).orElse(HostAddress.DEFAULT_PORT);
    }
}
