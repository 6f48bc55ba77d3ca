package dev.pileus.model.planfile;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.KnownClusters;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// The cluster for which a saved plan was made. A file travels between computers, so it names the
/// certificate instead of a local ID.
///
/// @param name what the connection was called
/// @param address where the connection led, as `--connect` takes it
/// @param certificate the fingerprint of the certificate that all members present
/// @param members some members' names and URLs, which tell a replaced certificate from another
///   cluster
public record PlannedCluster(
        String name, String address, String certificate, List<String> members) {
    private static final int MEMBERS_KEPT = 5;
    private static final int DIGITS_SHOWN = 12;

    public PlannedCluster {
        members = List.copyOf(members);
    }

    /// Returns the identity of the connected cluster, for storing in a plan file.
    public static PlannedCluster of(String name, ClusterConnection connection, ClusterImage image) {
        return of(name, connection.connection().endpoints().getFirst().toString(), image);
    }

    static PlannedCluster of(String name, String address, ClusterImage image) {
        return new PlannedCluster(
                name,
                address,
                certificate(image),
                members(image).stream().limit(MEMBERS_KEPT).toList());
    }

    /// Checks that the connected cluster is the one for which the plan was made.
    ///
    /// @param known tells whether the cluster had the plan's certificate, and whether others share
    ///   it
    /// @throws PlanFileException if it is not known to be that cluster
    void verify(ClusterImage image, KnownClusters known) throws PlanFileException {
        var presented = certificate(image);
        if (presented.isEmpty()) {
            throw new PlanFileException(Phrase.of("planfile.cluster.unknown"));
        }
        boolean sameMembers = members(image).stream().anyMatch(members::contains);
        if (known.presenting(certificate).size() > 1
                && presented.equals(certificate)
                && !sameMembers) {
            throw new PlanFileException(Phrase.of("planfile.cluster.shared", name));
        }
        if (!presented.equals(certificate)
                && !(sameMembers && known.certificatesOf(image).contains(certificate))) {
            throw new PlanFileException(
                    Phrase.of(
                            sameMembers ? "planfile.cluster.replaced" : "planfile.cluster.other",
                            name,
                            shortened(certificate),
                            shortened(presented)));
        }
    }

    private static String shortened(String fingerprint) {
        return fingerprint.substring(0, Math.min(DIGITS_SHOWN, fingerprint.length()));
    }

    private static String certificate(ClusterImage image) {
        return image.server().environment().certificateFingerprint();
    }

    private static List<String> members(ClusterImage image) {
        return image.members().isEmpty()
                ? List.of(image.server().environment().serverName())
                : image.members().stream()
                        .map(one -> one.name() + " " + one.member().url())
                        .toList();
    }
}
