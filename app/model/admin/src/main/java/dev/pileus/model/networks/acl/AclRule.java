package dev.pileus.model.networks.acl;

import static java.util.Objects.requireNonNullElse;

import dev.pileus.api.Json;
import dev.pileus.base.CommaList;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One rule of a [NetworkAcl]. An empty criterion matches everything. Values are trimmed as servers
/// trim them.
public record AclRule(
        String action,
        String protocol,
        String source,
        String sourcePort,
        String destination,
        String destinationPort,
        String icmpType,
        String icmpCode,
        String state,
        String description) {
    /// The names of the components in the API, in their order.
    public static final List<String> KEYS =
            List.of(
                    "action",
                    "protocol",
                    "source",
                    "source_port",
                    "destination",
                    "destination_port",
                    "icmp_type",
                    "icmp_code",
                    "state",
                    "description");

    public static final List<String> PROTOCOLS = List.of("tcp", "udp", "icmp4", "icmp6");
    public static final List<String> STATES = List.of("enabled", "logged", "disabled");

    private static final Pattern LINE =
            Pattern.compile(
                    KEYS.stream()
                            .map(key -> "(?: ?" + key + "=(.*?))?")
                            .collect(Collectors.joining()),
                    Pattern.DOTALL);

    public AclRule {
        action = trimmed(action);
        protocol = trimmed(protocol);
        source = trimmed(source);
        sourcePort = trimmed(sourcePort);
        destination = trimmed(destination);
        destinationPort = trimmed(destinationPort);
        icmpType = trimmed(icmpType);
        icmpCode = trimmed(icmpCode);
        state = trimmed(state);
        description = requireNonNullElse(description, "").strip();
    }

    /// Creates a rule from the value of each of the [#KEYS].
    public static AclRule of(UnaryOperator<String> value) {
        return Json.mapper()
                .convertValue(
                        KEYS.stream().collect(Collectors.toMap(key -> key, value)), AclRule.class);
    }

    /// Parses the result of [#line].
    public static AclRule parse(String line) {
        var parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("Not an ACL rule: " + line);
        }
        return of(key -> requireNonNullElse(parts.group(KEYS.indexOf(key) + 1), ""));
    }

    /// Returns the actions that a server accepts.
    public static List<String> actions(Capabilities server) {
        return server.networks().hasStatelessAclRules()
                ? List.of("allow", "allow-stateless", "reject", "drop")
                : List.of("allow", "reject", "drop");
    }

    /// Returns whether a rule for a protocol can have one of the [#KEYS].
    public static boolean takes(String protocol, String key) {
        return key.endsWith("_port")
                ? protocol.equals("tcp") || protocol.equals("udp")
                : !key.startsWith("icmp") || protocol.startsWith("icmp");
    }

    /// Returns the value of one of the [#KEYS].
    public String get(String key) {
        return List.of(
                        action,
                        protocol,
                        source,
                        sourcePort,
                        destination,
                        destinationPort,
                        icmpType,
                        icmpCode,
                        state,
                        description)
                .get(KEYS.indexOf(key));
    }

    /// Returns the rule as `KEY=VALUE` pairs, as in `incus network acl rule add`.
    public String line() {
        return KEYS.stream()
                .filter(key -> !get(key).isEmpty())
                .map(key -> key + "=" + get(key))
                .collect(Collectors.joining(" "));
    }

    /// Returns a short form for lists, such as `allow tcp · any → any port 443`.
    public Phrase summary() {
        var head =
                Stream.of(action, protocol, icmpType + (icmpCode.isEmpty() ? "" : "/" + icmpCode))
                        .filter(word -> !word.isEmpty())
                        .collect(Collectors.joining(" "));
        var ends =
                new Phrase.Joined(
                        " → ", List.of(end(source, sourcePort), end(destination, destinationPort)));
        return new Phrase.Joined(
                " · ",
                Stream.of(
                                Phrase.verbatim(
                                        state.equals("enabled") ? head : "(" + state + ") " + head),
                                ends,
                                Phrase.verbatim(description))
                        .filter(part -> !part.equals(Phrase.verbatim("")))
                        .toList());
    }

    private static Phrase end(String addresses, String ports) {
        var host = addresses.isEmpty() ? Phrase.of("acl.any") : Phrase.verbatim(addresses);
        return ports.isEmpty() ? host : Phrase.of("acl.port", host, ports);
    }

    /// Returns the first malformed value. Names and address families are left to the server.
    public Optional<Phrase> fault() {
        return Stream.of(
                        CommaList.items(source + "," + destination).stream()
                                .filter(one ->
                                        !one.matches("[@$A-Za-z][^\\s:]*")
                                                && RangeSet.addresses(one).isEmpty())
                                .map(one -> Phrase.of("acl.bad.address", one)),
                        Stream.of(sourcePort, destinationPort)
                                .filter(ports -> RangeSet.numbers(ports).isEmpty())
                                .map(ports -> Phrase.of("acl.bad.port", ports)),
                        Stream.of(icmpType, icmpCode)
                                .filter(one ->
                                        !one.isEmpty()
                                                && !(one.matches("\\d{1,3}")
                                                        && Integer.parseInt(one) < 256))
                                .map(one -> Phrase.of("acl.bad.icmp", one)))
                .flatMap(faults -> faults)
                .findFirst();
    }

    public boolean isActive() {
        return !state.equals("disabled");
    }

    boolean allows() {
        return action.startsWith("allow");
    }

    /// Returns whether the rule also lets the replies pass.
    boolean allowsReplies() {
        return action.equals("allow");
    }

    /// Returns the rule without its state and description.
    AclRule effect() {
        return new AclRule(
                action,
                protocol,
                source,
                sourcePort,
                destination,
                destinationPort,
                icmpType,
                icmpCode,
                "",
                "");
    }

    /// Keeps empty items, since dropping them could make a mistyped rule match everything.
    private static String trimmed(@Nullable String value) {
        return requireNonNullElse(value, "").strip().replaceAll("\\s*,\\s*", ",");
    }
}
