package dev.pileus.server.http;

import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;

/// Carries the original caller of a forwarded request in HTTP headers. The receiving member
/// authorizes that caller again, and events name the caller instead of the forwarding member.
public final class ForwardedCaller {
    private static final String PREFIX = "X-Pileus-Forwarded-";
    private static final String USERNAME = PREFIX + "Username";
    private static final String PROTOCOL = PREFIX + "Protocol";
    private static final String ADDRESS = PREFIX + "Address";
    private static final String TRUST = PREFIX + "Trust";

    private static final String FULL = "full";
    private static final String MEMBER = "member ";
    private static final String RESTRICTED = "projects ";

    private ForwardedCaller() {}

    /// Returns the headers that identify the caller in a forwarded request.
    public static Map<String, String> headers(Caller caller) {
        return Map.of(
                USERNAME, caller.username(),
                PROTOCOL, caller.protocol(),
                ADDRESS, caller.address(),
                TRUST, text(caller.trust()));
    }

    /// Returns whether a header is one of the `X-Pileus-Forwarded-` headers, which must not be
    /// copied from a client's request.
    public static boolean isHeader(String name) {
        return name.toLowerCase(Locale.ROOT).startsWith(PREFIX.toLowerCase(Locale.ROOT));
    }

    /// Returns whether a request says that another member has forwarded it.
    static boolean isIn(HttpFields headers) {
        return headers.contains(TRUST);
    }

    /// Returns the original caller from the forwarding headers if a cluster member sent them,
    /// otherwise the direct caller.
    static Caller of(Caller caller, HttpFields headers) {
        var username = headers.get(USERNAME);
        var protocol = headers.get(PROTOCOL);
        var address = headers.get(ADDRESS);
        var trust = headers.get(TRUST);
        var told =
                caller.trust() instanceof Trust.Member
                        && username != null
                        && protocol != null
                        && address != null
                        && trust != null;
        return told ? new Caller(username, protocol, address, trust(trust), true) : caller;
    }

    private static String text(Trust trust) {
        return switch (trust) {
            case Trust.None _ -> "";
            case Trust.Full _ -> FULL;
            case Trust.Member(var name) -> MEMBER + encoded(name);
            case Trust.Restricted(var projects) ->
                    projects.stream()
                            .map(ForwardedCaller::encoded)
                            .collect(Collectors.joining(" ", RESTRICTED, ""));
        };
    }

    /// Parses the trust header; an unrecognized value means untrusted.
    private static Trust trust(String text) {
        if (text.equals(FULL)) {
            return new Trust.Full();
        }
        if (text.startsWith(MEMBER)) {
            return new Trust.Member(decoded(text.substring(MEMBER.length())));
        }
        return text.startsWith(RESTRICTED.strip())
                ? new Trust.Restricted(projects(text.substring(RESTRICTED.length() - 1)))
                : new Trust.None();
    }

    private static Set<String> projects(String names) {
        return Stream.of(names.strip().split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(ForwardedCaller::decoded)
                .collect(Collectors.toSet());
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    private static String decoded(String name) {
        return URLDecoder.decode(name, StandardCharsets.UTF_8);
    }
}
