package dev.pileus.model.rolling;

import dev.pileus.client.route.SshProblem;
import dev.pileus.cloud.CephServices;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/// The cluster reads and changes that a rolling maintenance needs. Every call blocks, and every
/// change passes the checks of `PlanRunner`. A refusal or failure is thrown as [RefusedException],
/// an interrupt as `CancellationException`.
interface ClusterAccess {

    /// The result of asking one member for its version and its daemon's process id.
    ///
    /// @param standing `CURRENT` if it serves the API, whatever version the others run
    /// @param version empty unless it serves the API
    /// @param daemon the process id; 0 unless it serves the API
    /// @param tellsUptime whether its API reports the host's uptime, which LXD 5.0 does not
    record Probe(VersionBoard.Standing standing, String version, long daemon, boolean tellsUptime) {
        static Probe without(VersionBoard.Standing standing) {
            return new Probe(standing, "", 0, false);
        }

        boolean serves() {
            return standing == VersionBoard.Standing.CURRENT;
        }
    }

    /// Reads the cluster's current state and health. If the cluster cannot be read, the returned
    /// survey reports an interrupted connection.
    RunSurvey survey();

    /// Returns whether the connection uses single sign-on and needs a new login.
    boolean hasLoginEnded();

    /// Returns what ssh reports if no member is reached, and the tunnel may be the cause.
    Optional<SshProblem> tunnelProblem();

    /// Asks a member for its version and process id, at its own address or, if that fails, through
    /// the cluster.
    Probe probe(String member, String url);

    /// Returns whether the leader has lately failed to get a member's heartbeat, and may not have
    /// recorded a later one yet.
    boolean missesHeartbeat(String member);

    /// Returns the uptime of a member's host; empty if it cannot be read.
    Optional<Duration> uptime(String member);

    /// Returns the access to the Pileus-managed Ceph cluster. Change Ceph only within [#guarded].
    CephServices cephServices();

    Optional<RunMarker> marker();

    /// Creates the marker profile that locks the cluster for one run; fails if it exists.
    void claim(RunMarker marker, boolean production);

    /// Writes a run's progress into the marker profile; returns false unless the run owns it.
    boolean publish(String run, RunProgress progress, boolean production);

    /// Adds an event to the cluster's history on this computer.
    void report(WorkEvent event);

    /// Deletes the marker profile that locks the cluster, if it belongs to this run.
    void release(String run, boolean production);

    /// Returns why the connection's read-only or production mark forbids changes; empty if changes
    /// are allowed.
    List<Remark> refusals(boolean production);

    /// Runs work that bypasses the REST API, such as a host command, unless the connection's
    /// read-only or production mark forbids changes.
    <T> T guarded(boolean production, Supplier<T> work);

    /// Starts an evacuation or a restore. Cancelling ends the wait, not the server's operation.
    Future<Outcome> start(MaintenancePlan plan, boolean production);

    /// Starts to read the results of an evacuation or a restore again.
    Future<ResultReport> readAgain(ResultReport report);

    /// Starts to repeat an instance's readiness command. Cancelling ends it.
    Future<InstanceCommand.Result> awaitReady(
            InstanceKey instance, ReadinessCheck check, boolean production);

    /// Ends the abandoned moves from or to a member. Reports no failure.
    void finishMoves(String member, boolean production);

    /// Starts those of the instances that are stopped. Reports no failure of a start.
    void startAgain(List<InstanceKey> instances, boolean production);

    /// Returns whether the connection uses a unix socket, over which the server allows a database
    /// dump.
    boolean isSocket();

    /// Stores a verified dump of the database on this computer, and returns its path.
    String dump(String run);
}
