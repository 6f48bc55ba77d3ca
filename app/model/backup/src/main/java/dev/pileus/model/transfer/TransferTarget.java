package dev.pileus.model.transfer;

import dev.pileus.api.MemberState;
import dev.pileus.api.Server;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.backup.restore.TargetCheck;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The cluster that receives an instance, as it was read. No connection stays open in between.
///
/// @param opener connects, with the current marks of all saved connections to the cluster; throws
///   [FailedException]
public record TransferTarget(
        String name,
        ConnectionMark mark,
        ClusterImage image,
        Set<Entity.Volume> volumes,
        Map<String, MemberState.Usage> standaloneSpace,
        Supplier<ClusterConnection> opener) {

    public TransferTarget {
        volumes = Set.copyOf(volumes);
        standaloneSpace = Map.copyOf(standaloneSpace);
    }

    /// Connects for a change whose plan was confirmed, including its production mark.
    ///
    /// @throws FailedException if the cluster cannot be opened, or its marks or identity differ
    ClusterConnection openForChange() {
        var connection = opener.get();
        var consent = mark.isProduction() ? Consent.NONE.onProduction() : Consent.NONE;
        if (!PlanRunner.of(connection).refusals(consent).isEmpty()
                || !isServedBy(connection.server())) {
            connection.close();
            throw new FailedException(Phrase.of("transfer.changed", name));
        }
        return connection;
    }

    /// Returns why nothing can be sent here from a cluster.
    List<Remark> refusals(ClusterImage source) {
        if (isServedBy(source.server())) {
            return List.of(Remark.danger("transfer.sameCluster", name));
        }
        return mark.readOnly() ? List.of(Remark.danger("transfer.readOnly", name)) : List.of();
    }

    /// Returns a check of arrivals against a state of this cluster.
    TargetCheck check(ClusterImage state) {
        return check(state, List.of());
    }

    /// Returns such a check in which some volumes have given up their names.
    TargetCheck check(ClusterImage state, List<Entity.Volume> replaced) {
        var remaining = new HashSet<>(volumes);
        replaced.forEach(remaining::remove);
        return new TargetCheck(state, state.definitions(), remaining, standaloneSpace);
    }

    /// Returns the chosen member, or else an online one, preferably the one that answers; empty on
    /// a standalone server.
    String member(String chosen) {
        var online = ImportPlan.members(image);
        var answering = image.server().environment().serverName();
        if (!chosen.isEmpty() || image.members().isEmpty() || online.isEmpty()) {
            return chosen;
        }
        return online.contains(answering) ? answering : online.getFirst();
    }

    /// Returns where a volume will be: in the project that owns it, and on no member if its pool is
    /// shared.
    ImportTarget volumePlace(String project, String volume, String pool, String member) {
        var definitions = image.definitions();
        boolean shared =
                definitions.pool(pool).filter(image.capabilities().storage()::isShared).isPresent();
        return new ImportTarget(
                definitions.project(project).isEmpty()
                        ? project
                        : definitions.home(project, "features.storage.volumes"),
                volume,
                pool,
                shared ? "" : member(member));
    }

    /// Returns whether a server presents this cluster's certificate.
    boolean isServedBy(Server server) {
        return server.environment()
                .certificateFingerprint()
                .equals(image.server().environment().certificateFingerprint());
    }

    /// Returns the root disk that these profiles give an instance here.
    Optional<Map.Entry<String, Map<String, String>>> rootDisk(
            String project, List<String> profiles) {
        var definitions = image.definitions();
        var home = definitions.home(project, "features.profiles");
        return profiles.reversed().stream()
                .flatMap(name -> definitions.profile(home, name).stream())
                .flatMap(profile -> InstanceReading.rootDisk(profile.devices()).stream())
                .findFirst();
    }
}
