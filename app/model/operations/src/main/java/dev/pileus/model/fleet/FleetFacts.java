package dev.pileus.model.fleet;

import dev.pileus.api.Server;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/// What the list of all clusters keeps of a cluster's state. An empty text means unknown.
///
/// @param certificate the fingerprint that the cluster reports
/// @param identity equal for all connections to one cluster. It covers the members, since clusters
///   may share a wildcard certificate.
/// @param version with the product, as in `Incus 7.0.2`
/// @param instances empty unless the client has read those of all projects
public record FleetFacts(
        String certificate,
        String identity,
        String version,
        Optional<MemberCount> members,
        OptionalInt instances,
        Optional<LastBackup> backup) {
    static final FleetFacts NONE = remembered("", "", "");

    /// How many members are known to answer. A standalone server counts as one.
    public record MemberCount(int answering, int total) {}

    /// Returns the facts that stay useful while a cluster cannot be read.
    static FleetFacts remembered(String certificate, String identity, String version) {
        return new FleetFacts(
                certificate,
                identity,
                version,
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty());
    }

    static FleetFacts of(Server server, ClusterImage image) {
        var environment = server.environment();
        var certificate = environment.certificateFingerprint();
        var backup = BackupStatus.of(image).flatMap(LastBackup::of);
        if (!(image.link() instanceof Link.Connected) || !image.isCurrent(Part.MEMBERS)) {
            return remembered(certificate, "", version(server)).with(backup);
        }
        var members = image.members();
        return new FleetFacts(
                certificate,
                certificate.isEmpty() ? "" : identity(server, image),
                version(server),
                Optional.of(
                        members.isEmpty()
                                ? new MemberCount(1, 1)
                                : new MemberCount(
                                        (int) members.stream().filter(MemberImage::answers).count(),
                                        members.size())),
                Doubt.aboutInstances(image, List.of()).isEmpty()
                        ? OptionalInt.of(image.instances().size())
                        : OptionalInt.empty(),
                backup);
    }

    private static String identity(Server server, ClusterImage image) {
        var environment = server.environment();
        var parts = new TreeSet<>(Set.of(environment.certificateFingerprint()));
        if (image.members().isEmpty()) {
            parts.add(environment.serverName() + environment.addresses());
        }
        image.members().forEach(one -> parts.add(one.name() + " " + one.member().url()));
        image.certificates().stream()
                .filter(one -> one.type().equals("server"))
                .forEach(one -> parts.add(one.fingerprint()));
        return Sha256.hex(parts.toString().getBytes(StandardCharsets.UTF_8));
    }

    /// Returns a server's product and version, without the suffix of a build.
    public static String version(Server server) {
        var number = server.environment().serverVersion().replaceFirst("(-SNAPSHOT)?(\\+.*)?$", "");
        return (server.product().title() + " " + number).strip();
    }

    FleetFacts withoutCounts() {
        return remembered(certificate, identity, version).with(backup);
    }

    FleetFacts with(Optional<LastBackup> other) {
        return new FleetFacts(certificate, identity, version, members, instances, other);
    }
}
