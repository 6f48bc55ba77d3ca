package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.NetworkForward;
import dev.pileus.api.NetworkForward.ForwardPort;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.BridgeAddresses.Family;
import dev.pileus.domain.options.Options;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Validates a forward against its network, and translates it into [ForwardRule]s. The messages
/// follow those of Incus.
final class ForwardRules {
    private static final String DEFAULT_TARGET = "target_address";
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
    private static final int LAST_PORT = 65_535;

    private final InetAddress listen;
    private final Family family;
    private final String cidr;

    /// The protocol and listen port pairs already used by the forward's port specifications, such
    /// as `tcp80`, for detecting duplicates.
    private final Set<String> taken = new HashSet<>();

    private ForwardRules(InetAddress listen, Map<String, String> network) {
        this.listen = listen;
        this.family = familyOf(listen);
        this.cidr = network.getOrDefault(family.key("address"), "");
    }

    static Family familyOf(InetAddress address) {
        return address instanceof Inet6Address ? Family.IPV6 : Family.IPV4;
    }

    /// Returns the forward with addresses in their short form, and without spaces and empty keys.
    static NetworkForward normalized(NetworkForward forward) {
        var config = new TreeMap<>(Options.present(forward.config()));
        config.computeIfPresent(DEFAULT_TARGET, (key, value) -> IpLiterals.normalized(value));
        return new NetworkForward(
                forward.description().strip(),
                config,
                forward.ports().stream().map(ForwardRules::normalized).toList(),
                IpLiterals.normalized(forward.listenAddress()),
                forward.location());
    }

    private static ForwardPort normalized(ForwardPort port) {
        return new ForwardPort(
                port.description().strip(),
                port.protocol().strip(),
                port.listenPort().strip().replaceAll(" *, *", ","),
                port.targetPort().strip().replaceAll(" *, *", ","),
                IpLiterals.normalized(port.targetAddress().strip()),
                port.snat());
    }

    /// Validates a normalized forward and returns its rules, with the rule for the default target
    /// last.
    ///
    /// @param network the configuration of the forward's network
    /// @throws ApiException 400 if the forward is invalid
    static List<ForwardRule> of(NetworkForward forward, Map<String, String> network) {
        return new ForwardRules(listenAddress(forward), network).rules(forward);
    }

    static InetAddress listenAddress(NetworkForward forward) {
        var text = forward.listenAddress();
        var listen =
                IpLiterals.parse(text)
                        .orElseThrow(
                                () -> refused("Invalid listen address \"%s\"".formatted(text)));
        if (listen.isAnyLocalAddress()) {
            throw refused("Cannot use unspecified address: \"%s\"".formatted(text));
        }
        if (listen.isLoopbackAddress()
                || listen.isMulticastAddress()
                || listen.isLinkLocalAddress()) {
            throw refused(
                    "Cannot listen on a loopback, multicast or link-local address: \"%s\""
                            .formatted(text));
        }
        return listen;
    }

    private List<ForwardRule> rules(NetworkForward forward) {
        for (var key : forward.config().keySet()) {
            if (!key.equals(DEFAULT_TARGET) && !key.startsWith("user.")) {
                throw refused("Invalid option \"%s\"".formatted(key));
            }
        }
        if (!family.isCidr(cidr)) {
            throw refused("The network has no \"%s\"".formatted(family.key("address")));
        }
        var fallback =
                Optional.ofNullable(forward.config().get(DEFAULT_TARGET)).map(this::defaultTarget);
        var rules = new ArrayList<ForwardRule>();
        for (var port : forward.ports()) {
            var where = "port specification " + rules.size();
            var rule = rule(port, where);
            if (fallback.filter(rule.target()::equals).isPresent()) {
                throw refused("Target address is same as default target address in " + where);
            }
            rules.add(rule);
        }
        fallback.ifPresent(target ->
                rules.add(new ForwardRule(listen, target, "", List.of(), List.of(), false)));
        return rules;
    }

    private InetAddress defaultTarget(String text) {
        var target =
                IpLiterals.parse(text).orElseThrow(() -> refused("Invalid default target address"));
        if (familyOf(target) != family) {
            throw refused("Cannot mix IP versions in listen address and default target address");
        }
        if (!Subnet.of(cidr).hasHost(target)) {
            throw refused("Default target address is not within the network subnet");
        }
        return target;
    }

    private ForwardRule rule(ForwardPort port, String where) {
        if (!Set.of("tcp", "udp").contains(port.protocol())) {
            throw refused(
                    "Invalid port protocol in %s, protocol must be one of: tcp, udp"
                            .formatted(where));
        }
        var target =
                IpLiterals.parse(port.targetAddress())
                        .orElseThrow(() -> refused("Invalid target address in " + where));
        if (familyOf(target) != family) {
            throw refused(
                    "Cannot mix IP versions in listen address and %s target address"
                            .formatted(where));
        }
        if (!Subnet.of(cidr).hasHost(target)) {
            throw refused("Target address is not within the network subnet in " + where);
        }
        if (port.listenPort().isEmpty()) {
            throw refused("Missing listen port in " + where);
        }
        var listenPorts = ports(port.listenPort(), "Invalid listen port in " + where);
        for (int number : listenPorts) {
            if (!taken.add(port.protocol() + number)) {
                throw refused(
                        "Duplicate listen port %d for protocol \"%s\" in %s"
                                .formatted(number, port.protocol(), where));
            }
        }
        var targetPorts =
                port.targetPort().isEmpty()
                        ? listenPorts
                        : ports(port.targetPort(), "Invalid target port in " + where);
        if (targetPorts.size() == 1) {
            targetPorts = Collections.nCopies(listenPorts.size(), targetPorts.getFirst());
        }
        if (targetPorts.size() != listenPorts.size()) {
            throw refused("Mismatch of listen port(s) and target port(s) count in " + where);
        }
        return new ForwardRule(
                listen, target, port.protocol(), listenPorts, targetPorts, port.snat());
    }

    private static List<Integer> ports(String list, String complaint) {
        var ports = new ArrayList<Integer>();
        for (var text : list.split(",", -1)) {
            var range = RANGE.matcher(text);
            var first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
            var last =
                    first == 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (first == 0 || last < first || last > LAST_PORT) {
                throw refused(
                        "%s: \"%s\" is no port or range from 1 to %d"
                                .formatted(complaint, text, LAST_PORT));
            }
            IntStream.rangeClosed(first, last).forEach(ports::add);
            if (ports.size() > LAST_PORT) {
                throw refused("%s: more than %d ports".formatted(complaint, LAST_PORT));
            }
        }
        return ports;
    }

    private static ApiException refused(String text) {
        return new ApiException(400, text);
    }
}
