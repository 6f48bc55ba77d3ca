package dev.pileus.model.rolling;

import dev.pileus.cloud.CephServices;
import dev.pileus.model.change.PlannedChange.Outcome;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// What a run reads from a cluster and changes in it. Every call blocks, and every change passes
/// the guards of `PlanRunner`. A refusal or failure is a [RollingRunner.RefusedException], an
/// interrupt a `CancellationException`.
interface ClusterAccess {

    /// What a member has said about itself.
    ///
    /// @param standing `CURRENT` if it serves, whatever the others run
    /// @param version empty unless it serves
    /// @param daemon the process id; 0 unless it serves
    /// @param tellsUptime whether it has the call for its host's uptime, which LXD 5.0 has not
    record Probe(VersionBoard.Standing standing, String version, long daemon, boolean tellsUptime) {
        static Probe without(VersionBoard.Standing standing) {
            return new Probe(standing, "", 0, false);
        }

        boolean serves() {
            return standing == VersionBoard.Standing.CURRENT;
        }
    }

    /// Reads the cluster afresh. A cluster that cannot be read gives an interrupted image.
    RunSurvey survey();

    /// Asks a member at its own address or, if that cannot be done, through the cluster.
    Probe probe(String member, String url);

    /// Returns the uptime of a member's host; empty if it cannot be read.
    Optional<Duration> uptime(String member);

    /// Returns the way to the Ceph that Pileus has set up. Change it only within [#guarded].
    CephServices cephServices();

    Optional<RunMarker> marker();

    /// Creates the marker, and fails if there is one.
    void claim(RunMarker marker, boolean production);

    /// Deletes the marker if it is that of this run.
    void release(String run, boolean production);

    /// Returns why the marks of the connection forbid changes; empty if they do not.
    List<Remark> refusals(boolean production);

    /// Does work outside of the API, unless the marks of the connection forbid changes.
    <T> T guarded(boolean production, Supplier<T> work);

    /// Starts an evacuation or a restore. Cancelling ends the wait, not the server's operation.
    Future<Outcome> start(MaintenancePlan plan, boolean production);

    /// Returns whether the connection is a unix socket, over which servers give out their database.
    boolean isSocket();

    /// Stores a verified dump of the database on this computer, and returns its path.
    String dump(String run);
}
