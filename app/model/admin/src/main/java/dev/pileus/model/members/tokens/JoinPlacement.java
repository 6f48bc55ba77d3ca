package dev.pileus.model.members.tokens;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Server;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// The failure domain and cluster groups to assign to a server once it has joined. A join token
/// cannot carry them, so they are stored in the cluster's configuration, visible to every console.
///
/// @param expiresAt the expiry of the join token that was issued with this placement
/// @param older fingerprints of the certificates that had this name before the token was issued:
///   from a member that was renamed since, or from a failed join
/// @param settings the member-specific keys that have a value
public record JoinPlacement(
        String name,
        String failureDomain,
        List<String> groups,
        Instant expiresAt,
        List<String> older,
        List<MemberConfigKey> settings) {
    private static final String KEY = "user.pileus.join.";
    private static final String SERVER_CERTIFICATE = "server";

    public JoinPlacement {
        groups = List.copyOf(groups);
        older = List.copyOf(older);
        settings = List.copyOf(settings);
    }

    /// The JSON form of a placement, stored in the server configuration under [#key].
    private record Value(
            String failureDomain,
            List<String> groups,
            Instant expiresAt,
            @Nullable List<String> older,
            @Nullable List<MemberConfigKey> settings) {}

    /// Returns the certificate that the joining server has added to the trust store, if any. A
    /// failed join leaves it behind.
    public Optional<Certificate> certificate(List<Certificate> trusted) {
        return certificates(trusted, name)
                .filter(one -> !older.contains(one.fingerprint()))
                .findFirst();
    }

    /// Returns the trusted server certificates with this name, which is a member's name at the time
    /// it joined.
    public static Stream<Certificate> certificates(List<Certificate> trusted, String name) {
        return trusted.stream()
                .filter(one -> one.type().equals(SERVER_CERTIFICATE))
                .filter(one -> one.name().equals(name));
    }

    /// Returns all placements stored in the server's configuration; skips malformed ones.
    public static List<JoinPlacement> in(Server server) {
        return server.config().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(KEY))
                .flatMap(entry ->
                        read(entry.getKey().substring(KEY.length()), entry.getValue()).stream())
                .toList();
    }

    private static Optional<JoinPlacement> read(String name, String json) {
        try {
            var value = Json.mapper().readValue(json, Value.class);
            return value.failureDomain() == null
                            || value.groups() == null
                            || value.expiresAt() == null
                    ? Optional.empty()
                    : Optional.of(
                            new JoinPlacement(
                                    name,
                                    value.failureDomain(),
                                    value.groups(),
                                    value.expiresAt(),
                                    Objects.requireNonNullElse(value.older(), List.of()),
                                    Objects.requireNonNullElse(value.settings(), List.of())));
        } catch (JacksonException notOurs) {
            return Optional.empty();
        }
    }

    /// When to assign the stored failure domain and groups to a server that is listed as a member.
    public enum Use {
        /// Applies the placement later: the member is still joining, or is offline.
        LATER,
        /// Applies the placement at once: the member has joined and still has the default failure
        /// domain and group, so no other assignment is overwritten.
        NOW,
        /// Never applies the placement: the member was already assigned another failure domain or
        /// other groups.
        NEVER
    }

    /// Decides when to apply a placement. A member without groups is still joining: Incus lists a
    /// member shortly before it adds it to the default group.
    ///
    /// @param grouped whether the server supports cluster groups
    public static Use useFor(ClusterMember member, boolean grouped) {
        if (member.condition() == MemberStatus.OFFLINE || (grouped && member.groups().isEmpty())) {
            return Use.LATER;
        }
        boolean fresh =
                member.failureDomain().equals(ExpectedMember.DEFAULT)
                        && (!grouped || member.groups().equals(List.of(ExpectedMember.DEFAULT)));
        return fresh ? Use.NOW : Use.NEVER;
    }

    /// Returns the configuration key under which a server's placement is stored.
    public static String key(String name) {
        return KEY + name;
    }

    /// Returns this placement as the JSON value of its server configuration key.
    public String value() {
        return Json.mapper()
                .writeValueAsString(new Value(failureDomain, groups, expiresAt, older, settings));
    }
}
