package dev.pileus.model.cluster.server;

import dev.pileus.api.AuthIdentity;
import dev.pileus.api.Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Merges the trust store and LXD's identities into one list of all clients with access. The trust
/// store of LXD 5.21 and newer lacks fine-grained certificates, OIDC users and bearer tokens.
public final class AccessList {
    private static final Set<String> IDENTITY_TYPES =
            Set.of("identity", "pending", "link", "oidc", "bearer");

    private AccessList() {}

    /// Returns the certificates, then the identities that are not among them. An identity has its
    /// ID as fingerprint and its authorization groups as description.
    public static List<Certificate> of(
            List<Certificate> certificates, List<AuthIdentity> identities) {
        var known = certificates.stream().map(Certificate::fingerprint).collect(Collectors.toSet());
        var others =
                identities.stream().filter(one -> !known.contains(one.id())).map(AccessList::entry);
        return Stream.concat(certificates.stream(), others).toList();
    }

    /// Returns whether an entry's permissions come from its groups, so that its `restricted` flag
    /// says nothing.
    public static boolean isIdentity(Certificate entry) {
        return IDENTITY_TYPES.contains(entry.type());
    }

    private static Certificate entry(AuthIdentity identity) {
        return new Certificate(
                identity.name().isBlank() ? identity.id() : identity.name(),
                type(identity),
                false,
                List.of(),
                identity.tlsCertificate(),
                String.join(", ", identity.groups()),
                identity.id());
    }

    private static String type(AuthIdentity identity) {
        if (identity.type().endsWith("(pending)")) {
            return "pending";
        }
        return switch (identity.authenticationMethod()) {
            case "oidc", "bearer" -> identity.authenticationMethod();
            default -> identity.type().startsWith("Cluster link") ? "link" : "identity";
        };
    }
}
