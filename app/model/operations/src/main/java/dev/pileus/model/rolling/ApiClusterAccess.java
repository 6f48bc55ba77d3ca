package dev.pileus.model.rolling;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.client.route.SshProblem;
import dev.pileus.cloud.CephServices;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.compare.HostReadings;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.connections.WorkEvents;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.forecast.start.IdRoom;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.instances.mover.Settlement;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.maintenance.DisplacedInstances;
import dev.pileus.model.members.maintenance.LeaderHeartbeat;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunStore;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Implements [ClusterAccess] with REST requests over an open cluster connection.
final class ApiClusterAccess implements ClusterAccess {
    private static final Duration PROBE = Duration.ofSeconds(5);
    private static final Timeouts MARKER =
            new Timeouts(Duration.ofSeconds(3), Duration.ofSeconds(15), Duration.ofSeconds(30));
    private static final Timeouts FAILOVER = new Timeouts(PROBE, PROBE, PROBE.multipliedBy(2));
    private static final int UNAVAILABLE = 503;

    private final ServerApi api;
    private final CephServices cephServices;
    private final PlanRunner runner;
    private final WorkEvents events;
    private final RunStore store;
    private final SavedHosts hosts;
    private final InstantSource time;
    private final Supplier<ClusterImage> watched;
    private volatile Optional<IdRoom> ownIdRoom = Optional.empty();

    ApiClusterAccess(
            ClusterConnection connection,
            Path directory,
            InstantSource time,
            Supplier<ClusterImage> watched) {
        this.watched = watched;
        api = connection.api();
        cephServices = connection.cephServices();
        // The run reports its own failures, so this runner reports none.
        runner = new PlanRunner(api, connection::mark).forRollingRun();
        events = connection.workEvents();
        store = RunStore.of(directory, connection);
        hosts = new SavedHosts(connection, directory);
        this.time = time;
    }

    @Override
    public RunSurvey survey() {
        try {
            var read = OwnWork.withoutRun(FreshImage.read(api, HealthChecks.PARTS, PROBE, time));
            var image =
                    EarlierSilence.addTo(read, watched.get())
                            .withObservation(HostStatements.read(hosts.file()))
                            .withObservation(idRoom(read));
            var ceph = CephSurvey.take(cephServices, image, time);
            var members =
                    HealthSurvey.takeWithoutNetworks(api, image, HealthChecks.MEMBER_TIMEOUT, time);
            var report = HealthChecks.evaluate(image, members.with(ceph), time.instant());
            return RunSurvey.of(image, report).with(ceph);
        } catch (InterruptedException closed) {
            throw RunContext.cancelled();
        }
    }

    /// Prefers the window's ID ranges, which each comparison renews. Otherwise it reads them once.
    private IdRoom idRoom(ClusterImage image) throws InterruptedException {
        var shown = watched.get().observations().get(IdRoom.class);
        if (shown.isEmpty() && ownIdRoom.isEmpty() && HostReadings.needsIdRanges(image)) {
            ownIdRoom = Optional.of(HostReadings.readIdRoom(hosts, image));
        }
        return shown.or(() -> ownIdRoom).orElse(IdRoom.UNKNOWN);
    }

    @Override
    public boolean hasLoginEnded() {
        return api.loginFailure().map(Trouble::of).filter(Logins::hasEnded).isPresent();
    }

    @Override
    public Optional<SshProblem> tunnelProblem() {
        if (api.route().tunnel().isEmpty()) {
            return Optional.empty();
        }
        try {
            api.within(FAILOVER).cluster().get();
            return Optional.empty();
        } catch (ClientException failed) {
            return Troubles.ofTunnel(Trouble.of(api.route().diagnose(failed)));
        }
    }

    @Override
    public CephServices cephServices() {
        return cephServices;
    }

    /// Asks a member for its version at its own URL, else through a forwarded request. Over a unix
    /// socket only forwarding is used: the console has no certificate that other members trust.
    @Override
    public Probe probe(String member, String url) {
        var own =
                isSocket()
                        ? Probe.without(Standing.UNKNOWN)
                        : ask(member, () -> briefly(Endpoint.parse(url)).server().get());
        if (own.serves() || own.standing() == Standing.WAITING) {
            return own;
        }
        var forwarded = ask(member, () -> briefly(entry()).server().get(member).value());
        return forwarded.serves() ? forwarded : own;
    }

    /// Returns an API endpoint that responds. Sends a request with failover first, since requests
    /// pinned to one endpoint never switch away from a dead one.
    private Endpoint entry() {
        if (!isSocket()) {
            api.within(FAILOVER).cluster().get();
        }
        return api.firstEndpoint();
    }

    private ServerApi briefly(Endpoint endpoint) {
        return api.only(endpoint).within(new Timeouts(PROBE, PROBE, PROBE));
    }

    private static Probe ask(String member, Supplier<Server> request) {
        try {
            var server = request.get();
            var about = server.environment();
            return about.serverName().equals(member) && !about.serverVersion().isEmpty()
                    ? new Probe(
                            Standing.CURRENT,
                            about.serverVersion(),
                            about.serverPid(),
                            Capabilities.of(server).tellsLoad())
                    : Probe.without(Standing.UNKNOWN);
        } catch (ClientException failed) {
            return Probe.without(
                    switch (failed.failure()) {
                        case Failure.Refused(var status, _) when status == UNAVAILABLE ->
                                Standing.WAITING;
                        case Failure.SshFailed(var problem) ->
                                problem.kind().isOfRoute() ? Standing.UNKNOWN : Standing.SILENT;
                        case Failure.Unreachable _, Failure.NoAnswer _, Failure.ConnectionLost _ ->
                                Standing.SILENT;
                        default -> Standing.UNKNOWN;
                    });
        } catch (IllegalArgumentException noAddress) {
            return Probe.without(Standing.UNKNOWN);
        }
    }

    @Override
    public boolean missesHeartbeat(String member) {
        return LeaderHeartbeat.read(api.within(FAILOVER), member).missed().isPresent();
    }

    /// Returns the uptime of a member's host; empty if it cannot be read or is 0, since a missing
    /// value reads as 0 and must not count as a fresh boot.
    @Override
    public Optional<Duration> uptime(String member) {
        try {
            return Optional.of(briefly(entry()).members().state(member).sysinfo().uptime())
                    .filter(seconds -> seconds > 0)
                    .map(Duration::ofSeconds);
        } catch (ClientException unread) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<RunMarker> marker() {
        return marker(api.within(MARKER));
    }

    private static Optional<RunMarker> marker(ServerApi server) {
        try {
            var profile = server.profiles().get(Project.DEFAULT, RunMarker.PROFILE);
            return Optional.of(RunMarker.of(profile.value()));
        } catch (ClientException failed) {
            if (failed.isNotFound()) {
                return Optional.empty();
            }
            throw refused(failed);
        }
    }

    @Override
    public void claim(RunMarker marker, boolean production) {
        change(production, server -> server.profiles().create(Project.DEFAULT, marker.profile()));
    }

    /// Uses `PATCH`, which unlike `PUT` notifies no other member, and so works while one is down.
    @Override
    public boolean publish(String run, RunProgress progress, boolean production) {
        var brief = new Timeouts(PROBE, PROBE, PROBE);
        if (marker(api.within(brief)).filter(marker -> marker.run().equals(run)).isEmpty()) {
            return false;
        }
        var update = new Profile.ProfileUpdate("", progress.config(), Map.of());
        change(
                production,
                server ->
                        server.within(brief)
                                .profiles()
                                .change(Project.DEFAULT, RunMarker.PROFILE, update));
        return true;
    }

    @Override
    public void report(WorkEvent event) {
        events.publish(event);
    }

    @Override
    public void release(String run, boolean production) {
        if (marker().filter(marker -> marker.run().equals(run)).isPresent()) {
            change(
                    production,
                    server -> server.profiles().delete(Project.DEFAULT, RunMarker.PROFILE));
        }
    }

    private void change(boolean production, Consumer<ServerApi> request) {
        authorize(production);
        try {
            request.accept(api.within(MARKER));
        } catch (ClientException failed) {
            throw refused(failed);
        }
    }

    @Override
    public List<Remark> refusals(boolean production) {
        return runner.refusals(consent(Consent.NONE, production));
    }

    @Override
    public <T> T guarded(boolean production, Supplier<T> work) {
        authorize(production);
        return work.get();
    }

    private void authorize(boolean production) {
        try {
            runner.authorize(consent(Consent.NONE, production));
        } catch (PlanRunner.UnauthorizedException refused) {
            throw new RefusedException(refused.reason());
        }
    }

    @Override
    public Future<Outcome> start(MaintenancePlan plan, boolean production) {
        // The run has already compared the plan's cautions with the accepted ones.
        var consent = consent(Consent.to(plan), production);
        return inBackground(
                plan.forecast().member(), () -> runner.run(plan, consent, Progress.NONE));
    }

    @Override
    public Future<ResultReport> readAgain(ResultReport report) {
        return inBackground(
                "read-back",
                () -> {
                    var reading =
                            new ReadBack(
                                    new Poller(
                                            api,
                                            Poller.Timer.SYSTEM,
                                            Thread.currentThread()::isInterrupted));
                    reading.expect(report.postconditions());
                    return reading.confirm(report.completed());
                });
    }

    @Override
    public Future<InstanceCommand.Result> awaitReady(
            InstanceKey instance, ReadinessCheck check, boolean production) {
        authorize(production);
        return inBackground(
                instance.title(),
                () -> check.await(api, instance, Thread.currentThread()::isInterrupted));
    }

    private static <T> Future<T> inBackground(String name, Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread.ofVirtual().name("rolling-" + name).start(task);
        return task;
    }

    @Override
    public void startAgain(List<InstanceKey> instances, boolean production) {
        authorize(production);
        DisplacedInstances.startAgain(api, instances);
    }

    @Override
    public void finishMoves(String member, boolean production) {
        authorize(production);
        Settlement.ofAbandoned(StepContext.detached(api), member);
    }

    private static Consent consent(Consent given, boolean production) {
        return production ? given.onProduction() : given;
    }

    @Override
    public boolean isSocket() {
        return api.firstEndpoint() instanceof Endpoint.Unix;
    }

    @Override
    public String dump(String run) {
        try {
            var patient = api.within(Timeouts.DEFAULT.patient(Duration.ofMinutes(5)));
            var dump = patient.internal().sql("global", true);
            if (dump == null
                    || !dump.contains("CREATE TABLE")
                    || !dump.strip().endsWith("COMMIT;")) {
                throw new RefusedException(Phrase.of("rollingrun.backup.incomplete"));
            }
            return store.saveBackup(run, dump).toString();
        } catch (ClientException failed) {
            throw refused(failed);
        }
    }

    private static RefusedException refused(ClientException failure) {
        return new RefusedException(ErrorTexts.of(failure));
    }
}
