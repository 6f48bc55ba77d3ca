package dev.pileus.model.forecast;

import dev.pileus.api.Product;
import dev.pileus.api.Server;
import java.util.ArrayList;
import java.util.List;

/// The differences between servers in evacuation and restore. They are detected by API extensions,
/// never by version; a change without an extension of its own is detected by another extension of
/// the same release.
///
/// @param honoursGroup targets are limited to the cluster group that an instance was placed in. LXD
///   stores that group, but reads it as the name of a member (seen on 5.21.7 and 6.9)
/// @param reachesGroupOnly members with `scheduler.instance=group` are eligible for instances that
///   were placed in one of their groups
/// @param startsStopped stopped instances are started on their new member if they are set to start
///   automatically
/// @param guardsVoters refuses to evacuate a needed voter, transfers database roles first, and
///   allows one evacuation at a time (LXD 6.9)
/// @param stopsWhenSingle the only member of a cluster stops its instances
/// @param movesSpecialDisks disks that the server generates, such as cloud-init's, can migrate
/// @param deletesEphemeral stops ephemeral instances like any other, which deletes them
/// @param fallsOverHostDisks the daemon crashes when it checks whether a disk without a pool can
///   migrate
/// @param honoursProjectGroups targets are limited to a project's `restricted.cluster.groups`
/// @param movesPhysicalNics an interface on a managed physical network can migrate
/// @param keepsVotersOdd promotes members only as far as the number of voters stays odd
/// @param worksInParallel handles one instance at a time for every 16 hardware threads
/// @param startsReturning a restore starts returning instances that the evacuation of their current
///   member has stopped
/// @param placesScriptedInTurn runs the placement scriptlet before it stops an instance, skips the
///   scriptlet if there is no candidate member, passes the candidates in a fixed order, and touches
///   no further instance after the scriptlet refuses one
public record ServerRules(
        NoTargetRule noTarget,
        boolean honoursGroup,
        boolean reachesGroupOnly,
        boolean startsStopped,
        boolean guardsVoters,
        boolean stopsWhenSingle,
        boolean movesSpecialDisks,
        boolean deletesEphemeral,
        boolean fallsOverHostDisks,
        boolean honoursProjectGroups,
        boolean movesPhysicalNics,
        boolean keepsVotersOdd,
        boolean worksInParallel,
        boolean startsReturning,
        boolean placesScriptedInTurn,
        List<EvacuationMode> evacuationModes,
        List<RestoreMode> restoreModes) {
    public ServerRules {
        evacuationModes = List.copyOf(evacuationModes);
        restoreModes = List.copyOf(restoreModes);
    }

    public static ServerRules of(Server server) {
        boolean lxd = server.product() == Product.LXD;
        boolean pileus = server.product() == Product.PILEUS;
        return new ServerRules(
                noTarget(server),
                !lxd,
                pileus || server.has("instance_selinux"),
                startsStopped(server),
                server.has("clustering_evacuation_force"),
                !lxd && server.has("cluster_evacuating_restoring"),
                !lxd,
                !pileus,
                crashesOnHostDisks(server),
                pileus || server.has(lxd ? "clustering_restore_skip_mode" : "instance_selinux"),
                pileus || (!lxd && server.has("cluster_evacuating_restoring")),
                pileus,
                !lxd && !pileus && server.has("cluster_rebalance"),
                pileus,
                pileus,
                evacuationModes(server),
                restoreModes(server));
    }

    /// Returns whether the server sorts the candidate members instead of scanning for the least
    /// loaded. Incus introduced this together with failing when there is no candidate.
    public boolean sortsCandidates() {
        return noTarget != NoTargetRule.SKIPS;
    }

    /// Returns whether an evacuation still processes the remaining instances after one has failed.
    /// Incus does, even when it handles one at a time: it starts the task for each remaining
    /// instance, but none can migrate (seen on 6.0.4).
    public boolean goesOnAfterFailure() {
        return noTarget != NoTargetRule.SKIPS;
    }

    /// Returns whether the remaining instances still migrate after one has failed. The evacuation
    /// then fails at its end (seen on Incus 7.0.2).
    public boolean migratesAfterFailure() {
        return noTarget == NoTargetRule.STOPS_IN_PLACE && worksInParallel;
    }

    /// Returns whether the remaining instances still migrate after a failed copy or start.
    public boolean migratesAfterFailedStart() {
        return noTarget == NoTargetRule.STOPS_IN_PLACE;
    }

    /// Returns how many instances a member with this many hardware threads handles at once.
    public int atOnce(int processors) {
        return worksInParallel ? Math.max(1, processors / 16) : 1;
    }

    /// Returns how an evacuation handles an instance without an eligible target. From Incus 6.7 and
    /// 6.0.3 on the evacuation fails; from 7.0.2 and 7.4 on the instance is stopped in place.
    private static NoTargetRule noTarget(Server server) {
        return switch (server.product()) {
            case LXD -> NoTargetRule.SKIPS;
            case PILEUS -> NoTargetRule.STOPS_IN_PLACE;
            case INCUS, UNKNOWN -> {
                if (server.has("instance_refresh_migration")) {
                    yield NoTargetRule.STOPS_IN_PLACE;
                }
                yield server.has("cluster_rebalance") ? NoTargetRule.FAILS : NoTargetRule.SKIPS;
            }
        };
    }

    private static boolean startsStopped(Server server) {
        return switch (server.product()) {
            case PILEUS -> false;
            case LXD -> server.has("clustering_evacuation_mode");
            case INCUS, UNKNOWN -> true;
        };
    }

    /// Returns whether the daemon crashes when it checks whether a disk without a pool can migrate.
    /// Fixed in LXD 6.8, Incus 6.3 and 6.0.2. Seen on LXD 5.0.2.
    private static boolean crashesOnHostDisks(Server server) {
        return switch (server.product()) {
            case LXD -> !server.has("clustering_control_plane");
            case INCUS -> !server.has("disk_io_bus_cache_filesystem");
            case PILEUS, UNKNOWN -> false;
        };
    }

    private static List<EvacuationMode> evacuationModes(Server server) {
        var modes = new ArrayList<EvacuationMode>();
        modes.add(EvacuationMode.AUTOMATIC);
        if (server.has("clustering_evacuation_mode")) {
            modes.add(EvacuationMode.MIGRATE);
            modes.add(EvacuationMode.LIVE_MIGRATE);
            modes.add(EvacuationMode.STOP);
        }
        if (server.has("instance_refresh_migration")) {
            modes.add(EvacuationMode.REFRESH_MIGRATE);
        }
        if (server.has("clustering_evacuation_stop_options")) {
            modes.add(EvacuationMode.STATEFUL_STOP);
            modes.add(EvacuationMode.FORCE_STOP);
        }
        return modes;
    }

    /// Returns the supported restore modes. Incus added the skip mode without an extension of its
    /// own, together with the statuses Evacuating and Restoring.
    private static List<RestoreMode> restoreModes(Server server) {
        boolean skips =
                server.has("clustering_restore_skip_mode")
                        || server.has("cluster_evacuating_restoring");
        return skips
                ? List.of(RestoreMode.EVERYTHING, RestoreMode.SKIP)
                : List.of(RestoreMode.EVERYTHING);
    }

    /// How a server handles an instance without an eligible target (contract 11.2).
    public enum NoTargetRule {
        /// Incus 6.0.3 to 7.3: an instance without a target fails the evacuation. The member goes
        /// back to Online, and instances stopped so far stay stopped.
        FAILS,
        /// LXD and older Incus: the evacuation skips an instance without a target and continues.
        /// One that was stopped for a cold migration stays stopped; one that was to migrate live
        /// keeps running.
        SKIPS,
        /// Newest Incus: the evacuation stops an instance without a target in place and continues.
        STOPS_IN_PLACE
    }
}
