package dev.pileus.domain.caller;

import dev.pileus.api.ApiException;
import dev.pileus.api.Event.Lifecycle.Requestor;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/// The identity and trust level of a request's sender. Bound to the thread while the request, or
/// work that it started, runs; events report it as the requestor.
///
/// @param username name of the local user, or fingerprint of the client's certificate
/// @param protocol `unix`, `tls` or `cluster`
/// @param address where the request came from; `@` for a unix socket
/// @param forwarded whether another member forwarded the request
public record Caller(
        String username, String protocol, String address, Trust trust, boolean forwarded) {
    private static final ScopedValue<Caller> CURRENT = ScopedValue.newInstance();

    /// Creates a caller whose request was not forwarded.
    public Caller(String username, String protocol, String address, Trust trust) {
        this(username, protocol, address, trust, false);
    }

    /// Returns a fully trusted caller on the local unix socket.
    public static Caller local(String username) {
        return new Caller(username, "unix", "@", new Trust.Full());
    }

    /// Returns an untrusted TLS caller.
    public static Caller stranger(String address) {
        return new Caller("", "tls", address, new Trust.None());
    }

    /// Returns the caller bound to this thread; empty if the server acts on its own.
    public static Optional<Caller> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /// Runs the work with this caller bound as the current one.
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return ScopedValue.where(CURRENT, this).call(work);
    }

    /// Returns a key that groups untrusted callers by origin: the IPv4 address, or the /64 prefix
    /// of an IPv6 address, since one host has many of those.
    ///
    /// @param address with or without a port
    public static String network(String address) {
        var host =
                address.startsWith("[")
                        ? address.substring(1, Math.max(1, address.lastIndexOf(']')))
                        : address.replaceFirst("^([^:]*):\\d+$", "$1");
        try {
            var bytes = InetAddress.ofLiteral(host).getAddress();
            return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 8));
        } catch (IllegalArgumentException noAddress) {
            return host;
        }
    }

    public Requestor requestor() {
        return new Requestor(username, protocol, address);
    }

    public boolean isTrusted() {
        return !(trust instanceof Trust.None);
    }

    /// Returns whether the request comes from another member, on its own behalf or forwarded.
    public boolean isMember() {
        return forwarded || trust instanceof Trust.Member;
    }

    /// Returns whether another caller has the same username and protocol, whichever member each
    /// connected to.
    public boolean isSameAs(Caller other) {
        return username.equals(other.username) && protocol.equals(other.protocol);
    }

    /// Returns whether this caller may read and change the objects of a project.
    ///
    /// @param project empty for objects outside any project, which require unrestricted access
    public boolean mayUse(String project) {
        return switch (trust) {
            case Trust.Full full -> true;
            case Trust.Member member -> true;
            case Trust.Restricted restricted -> restricted.projects().contains(project);
            case Trust.None none -> false;
        };
    }

    /// Checks that the current caller may use a project named in a request body. The project of the
    /// request itself has been checked earlier.
    ///
    /// @throws ApiException 403 if it may not
    public static void requireUse(String project) {
        if (!current().map(caller -> caller.mayUse(project)).orElse(true)) {
            throw new ApiException(403, "not authorized");
        }
    }

    /// Returns whether this caller has access to all projects and to the server itself.
    public boolean isUnrestricted() {
        return trust instanceof Trust.Full || trust instanceof Trust.Member;
    }

    /// The access level of a caller.
    public sealed interface Trust {
        /// The access level of an untrusted caller.
        record None() implements Trust {}

        /// The access level of a caller that may use all projects and the server itself.
        record Full() implements Trust {}

        /// The access level of a caller that may use only the listed projects.
        record Restricted(Set<String> projects) implements Trust {
            public Restricted {
                projects = Set.copyOf(projects);
            }
        }

        /// Another cluster member: unrestricted access, including cluster-internal requests.
        record Member(String name) implements Trust {}
    }
}
