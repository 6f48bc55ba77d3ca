package dev.pileus.model.backup.job;

import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.connections.ClusterTraits;
import dev.pileus.model.connections.ConnectionNames;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a journal records of its cluster: how its manifests name it, and the [ClusterTraits] by
/// which an earlier release, which a timer may still start, finds the journal.
///
/// @param sourceNames the names that its manifests give it
record JournalCluster(
        List<String> certificates,
        List<String> members,
        String host,
        String certifiedName,
        List<String> connections,
        List<String> sourceNames) {
    JournalCluster {
        certificates = List.copyOf(certificates);
        members = List.copyOf(members);
        connections = List.copyOf(connections);
        sourceNames = List.copyOf(sourceNames);
        Stream.of(host, certifiedName).forEach(Objects::requireNonNull);
    }

    /// Describes a cluster that a connection has reached at the server of a name.
    static JournalCluster of(ClusterTraits traits, String connection, String server) {
        return new JournalCluster(
                traits.certificates().reversed(),
                traits.members(),
                traits.host(),
                traits.certifiedName(),
                List.of(connection),
                List.of(ConnectionNames.isPath(connection) ? server : connection));
    }

    boolean isSourceOf(BackupManifest.Source source) {
        return certificates.contains(source.certificate()) && sourceNames.contains(source.name());
    }

    boolean sharesConnection(JournalCluster other) {
        return !Collections.disjoint(connections, other.connections);
    }

    JournalCluster updatedBy(JournalCluster now) {
        return new JournalCluster(
                union(certificates, now.certificates),
                now.members.isEmpty() ? members : now.members,
                now.certificates.isEmpty() ? host : now.host,
                now.certifiedName.isEmpty() ? certifiedName : now.certifiedName,
                union(connections, now.connections),
                union(sourceNames, now.sourceNames));
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
