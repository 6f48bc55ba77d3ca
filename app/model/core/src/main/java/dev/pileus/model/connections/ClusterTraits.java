package dev.pileus.model.connections;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Image;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.MemberCertificates;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a cluster or a standalone server is recognized by. An empty value is unknown.
///
/// @param certificates the fingerprints that it has presented, the latest first
/// @param members the fingerprints that the members' own certificates had before any renewal; empty
///   on a standalone server and for a client that may not see them
/// @param host the name of a standalone server; empty for a cluster
/// @param uuid the server key `volatile.uuid` of LXD 6.6 and later
/// @param addresses those of the members, or of a standalone server
/// @param uploads the newest images with the times of their upload, which a restore does not keep.
///   They mark a database where fewer than two members' certificates are visible.
/// @param certifiedName the name for which an authority vouches
/// @param connections the names under which it was opened, which alone prove nothing
public record ClusterTraits(
        List<String> certificates,
        List<String> members,
        String host,
        String uuid,
        List<String> addresses,
        List<String> uploads,
        String certifiedName,
        List<String> connections) {
    /// The traits of a cluster that was never read.
    static final ClusterTraits NONE =
            new ClusterTraits(List.of(), List.of(), "", "", List.of(), List.of(), "", List.of());

    private static final int UPLOADS_KEPT = 16;

    /// Why two sets of traits are of one cluster, the weakest first.
    enum Match {
        NONE,
        CERTIFICATE,
        DATABASE,
        MEMBERS
    }

    public ClusterTraits {
        certificates = List.copyOf(certificates);
        members = List.copyOf(members);
        addresses = List.copyOf(addresses);
        uploads = List.copyOf(uploads);
        connections = List.copyOf(connections);
        Stream.of(host, uuid, certifiedName).forEach(Objects::requireNonNull);
    }

    static ClusterTraits of(ClusterImage image) {
        return of(
                image.server(),
                image.certificates(),
                image.members().stream().map(MemberImage::member).toList(),
                image.definitions().images());
    }

    static ClusterTraits of(
            Server server,
            List<Certificate> trusted,
            List<ClusterMember> members,
            List<Image> images) {
        var environment = server.environment();
        boolean clustered = environment.serverClustered();
        return new ClusterTraits(
                List.of(environment.certificateFingerprint()),
                memberCertificates(trusted),
                clustered ? "" : environment.serverName(),
                server.config().getOrDefault("volatile.uuid", ""),
                (clustered
                                ? members.stream().map(ClusterMember::url)
                                : environment.addresses().stream().map("https://"::concat))
                        .sorted()
                        .toList(),
                needsUploads(trusted) ? uploads(images) : List.of(),
                "",
                List.of());
    }

    static boolean needsUploads(List<Certificate> trusted) {
        return memberCertificates(trusted).size() < 2;
    }

    private static List<String> memberCertificates(List<Certificate> trusted) {
        return trusted.stream()
                .filter(MemberCertificates::isOfServer)
                .map(MemberCertificates::origin)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> uploads(List<Image> images) {
        return images.stream()
                .filter(image -> image.uploadedAt().getEpochSecond() > 0)
                .sorted(Comparator.comparing(Image::uploadedAt).reversed())
                .limit(UPLOADS_KEPT)
                .map(image -> image.uploadedAt() + " " + image.fingerprint())
                .toList();
    }

    /// Adds what the connection tells.
    ClusterTraits through(SavedConnection connection) {
        return new ClusterTraits(
                certificates,
                members,
                host,
                uuid,
                addresses,
                uploads,
                connection.authority().serverName(),
                List.of(connection.name()));
    }

    /// Returns the fingerprint that the cluster has presented last.
    String certificate() {
        return certificates.getFirst();
    }

    /// Compares these recorded traits with those that a cluster shows now.
    Match match(ClusterTraits now) {
        boolean sameCertificate = overlap(certificates, now.certificates);
        boolean sameConnection = overlap(connections, now.connections);
        boolean sameUuid = !uuid.isEmpty() && uuid.equals(now.uuid);
        boolean otherUuid = !uuid.isEmpty() && !now.uuid.isEmpty() && !sameUuid;
        long shared = sharedMembers(now);
        boolean most = 2 * shared > members.size();
        // A removed member takes its own certificate to the cluster that it founds or joins, which
        // may have the same wildcard certificate. So a minority alone proves nothing.
        boolean sameMembers =
                sameCertificate
                        ? shared > 0 && (2 * shared >= members.size() || sameConnection)
                        : most && (2 * shared >= now.members.size() || sameConnection);
        if (sameMembers && (!otherUuid || (sameCertificate && most))) {
            return Match.MEMBERS;
        }
        if (otherUuid) {
            return Match.NONE;
        }
        // A clone of a host has a copy of the database, but is opened under another name.
        if (sameConnection && (sameUuid || overlap(uploads, now.uploads))) {
            return Match.DATABASE;
        }
        if ((!members.isEmpty() && !now.members.isEmpty()) || !host.equals(now.host)) {
            return Match.NONE;
        }
        boolean samePlace =
                sameConnection
                        || addresses.isEmpty()
                        || now.addresses.isEmpty()
                        || overlap(addresses, now.addresses);
        boolean renewed =
                sameConnection
                        && !certifiedName.isEmpty()
                        && certifiedName.equals(now.certifiedName);
        return (sameCertificate && samePlace) || renewed ? Match.CERTIFICATE : Match.NONE;
    }

    long sharedMembers(ClusterTraits other) {
        return members.stream().filter(other.members::contains).count();
    }

    boolean matchesRecorded(ClusterTraits recorded) {
        return recorded.match(this) != Match.NONE;
    }

    /// Returns the traits to record after a match. Keeps what the present client cannot see.
    ClusterTraits updatedBy(ClusterTraits now) {
        return new ClusterTraits(
                union(now.certificates, certificates),
                now.members.isEmpty() ? members : now.members,
                now.host,
                now.uuid.isEmpty() ? uuid : now.uuid,
                now.addresses.isEmpty() ? addresses : now.addresses,
                union(uploads, now.uploads).stream()
                        .sorted(Comparator.reverseOrder())
                        .limit(UPLOADS_KEPT)
                        .toList(),
                now.certifiedName.isEmpty() ? certifiedName : now.certifiedName,
                union(connections, now.connections));
    }

    static boolean overlap(List<String> first, List<String> second) {
        return !Collections.disjoint(first, second);
    }

    static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
