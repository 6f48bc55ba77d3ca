package dev.pileus.model.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Certificate;
import dev.pileus.api.Server;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.SavedConnection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Recognises a cluster after its certificate has been replaced, and tells apart clusters that
/// share a wildcard certificate.
///
/// @param certificates the fingerprints that the cluster has presented
/// @param members the fingerprints of the members' own certificates; empty on a standalone server
///   and for a restricted client
/// @param host the name of a standalone server; empty for a cluster
/// @param certifiedName the name for which an authority vouches; may be empty
/// @param connections the names under which it was opened, which prove nothing
/// @param sourceNames the names that its manifests give it
record ClusterTraits(
        List<String> certificates,
        List<String> members,
        String host,
        String certifiedName,
        List<String> connections,
        List<String> sourceNames) {
    ClusterTraits {
        certificates = List.copyOf(certificates);
        members = List.copyOf(members);
        connections = List.copyOf(connections);
        sourceNames = List.copyOf(sourceNames);
        Stream.of(host, certifiedName).forEach(Objects::requireNonNull);
    }

    static ClusterTraits of(SavedConnection connection, Server server, List<Certificate> trusted) {
        var environment = server.environment();
        return new ClusterTraits(
                List.of(environment.certificateFingerprint()),
                trusted.stream()
                        .filter(one -> one.type().equals("server"))
                        .map(Certificate::fingerprint)
                        .sorted()
                        .toList(),
                environment.serverClustered() ? "" : environment.serverName(),
                connection.authority().serverName(),
                List.of(connection.name()),
                List.of(
                        ConnectionNames.isPath(connection.name())
                                ? environment.serverName()
                                : connection.name()));
    }

    /// Requires a majority of members for another certificate, since a removed member may take its
    /// own certificate to another cluster.
    boolean matches(ClusterTraits now) {
        boolean sameCertificate = !Collections.disjoint(certificates, now.certificates);
        if (members.isEmpty() || now.members.isEmpty()) {
            return host.equals(now.host)
                    && (sameCertificate
                            || (!certifiedName.isEmpty()
                                    && certifiedName.equals(now.certifiedName)
                                    && sharesConnection(now)));
        }
        long shared = members.stream().filter(Set.copyOf(now.members)::contains).count();
        return sameCertificate ? shared > 0 : 2 * shared > members.size();
    }

    boolean isSourceOf(BackupManifest.Source source) {
        return certificates.contains(source.certificate()) && sourceNames.contains(source.name());
    }

    boolean sharesConnection(ClusterTraits other) {
        return !Collections.disjoint(connections, other.connections);
    }

    ClusterTraits updatedBy(ClusterTraits now) {
        return new ClusterTraits(
                union(certificates, now.certificates),
                now.members.isEmpty() ? members : now.members,
                host,
                now.certifiedName.isEmpty() ? certifiedName : now.certifiedName,
                union(connections, now.connections),
                union(sourceNames, now.sourceNames));
    }

    /// Returns the ID for a cluster that has no journal yet.
    String newId() {
        return Sha256.hex(List.of(certificates, members, host).toString().getBytes(UTF_8))
                .substring(0, 12);
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
