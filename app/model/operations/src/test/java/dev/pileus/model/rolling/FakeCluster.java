package dev.pileus.model.rolling;

import dev.pileus.client.route.SshProblem;
import dev.pileus.cloud.CephServices;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.forecast.FakeCeph;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.hosts.services.RecordedHosts;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster and its hosts in memory, in which everything takes a few ticks. It runs every command
/// that it is sent, and records each one that a gate should have prevented.
final class FakeCluster implements ClusterAccess, HostJobs, InstantSource {
    volatile boolean loginEnded;
    Optional<SshProblem> tunnel = Optional.empty();

    final List<String> names;
    final List<MaintenancePlan> plans = new ArrayList<>();

    /// Such as `REBOOT m2`, in order.
    final List<String> actions = new CopyOnWriteArrayList<>();

    final List<String> violations = new CopyOnWriteArrayList<>();
    final Set<String> evacuated = new HashSet<>();
    final Set<String> down = new HashSet<>();
    final Set<String> staysAway = new HashSet<>();
    final Set<String> unheard = new HashSet<>();
    final List<InstanceKey> started = new ArrayList<>();

    /// The instances whose readiness command fails.
    final Set<String> unready = new HashSet<>();

    /// What the read-back of an evacuation or restore finds; nothing is stated if it is empty.
    List<ResultFinding> findings = List.of();

    /// What other consoles have recorded.
    List<WorkRecord> work = List.of();

    final Set<String> withoutSsh = new HashSet<>();
    final Map<String, String> versions = new HashMap<>();
    final Map<String, Integer> exitCodes = new HashMap<>();
    final Map<String, Phrase> errors = new HashMap<>();
    Consumer<Scene> extras = _ -> {};
    HostStatements statements = HostStatements.NONE;
    Optional<RunMarker> marker = Optional.empty();
    final List<RunProgress> published = new ArrayList<>();
    final List<WorkEvent> reported = new ArrayList<>();
    boolean refusesProgress;
    ConnectionMark mark = ConnectionMark.NONE;
    Optional<Phrase> restoreRefusal = Optional.empty();
    boolean tellsUptime = true;
    String leader = "m1";
    BiFunction<String, String, HostReply> scripts =
            (_, _) -> new HostReply.Unusable(Phrase.verbatim("not found"));
    FakeCeph ceph = new FakeCeph();

    private final Map<String, String> urls = new HashMap<>();
    private final Map<String, Instant> booted = new HashMap<>();
    private final Map<String, String> underway = new HashMap<>();
    private final Map<String, JobState> jobs = new HashMap<>();
    private final Set<String> updated = new HashSet<>();
    private final List<Map.Entry<Instant, Runnable>> events = new ArrayList<>();
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Instant surveyed = Instant.EPOCH;

    FakeCluster(int size) {
        names = IntStream.rangeClosed(1, size).mapToObj(number -> "m" + number).toList();
        names.forEach(name -> booted.put(name, Instant.EPOCH));
        Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new))
                .image()
                .members()
                .forEach(member -> urls.put(member.name(), member.member().url()));
    }

    synchronized void tick() {
        now = now.plusSeconds(10);
        var due = events.stream().filter(event -> !event.getKey().isAfter(now)).toList();
        events.removeAll(due);
        due.forEach(event -> event.getValue().run());
    }

    private void after(int ticks, Runnable event) {
        events.add(Map.entry(now.plusSeconds(10L * ticks), event));
    }

    synchronized void reboot(String member) {
        after(2, () -> down.add(member));
        after(
                5,
                () -> {
                    if (!staysAway.contains(member)) {
                        boot(member);
                    }
                });
    }

    synchronized void boot(String member) {
        down.remove(member);
        booted.put(member, now.minusSeconds(1));
    }

    List<String> done(Step step) {
        return actions.stream()
                .filter(one -> one.startsWith(step + " "))
                .map(one -> one.split(" ", 2)[1])
                .toList();
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public Hosts hosts(RollingRequest request) {
        var access = HostAccess.ssh("{member}");
        for (var name : names.stream().filter(request::isByHand).toList()) {
            access = access.with(name, HostAccess.Host.BY_HAND);
        }
        return RecordedHosts.hosts(access, this::answer);
    }

    private HostReply answer(String member, String script) {
        return RecordedHosts.asksIdentity(script)
                ? identity(member)
                : scripts.apply(member, script);
    }

    private boolean isHalfUpdated() {
        return !updated.isEmpty() && updated.size() < names.size();
    }

    @Override
    public synchronized RunSurvey survey() {
        surveyed = now;
        var scene = Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new));
        scene.member("m1", "roles", List.of("database"));
        scene.member(leader, "roles", List.of("database-leader", "database"));
        for (var name : names) {
            var place =
                    evacuated.contains(name)
                            ? names.stream()
                                    .filter(one -> !evacuated.contains(one))
                                    .findFirst()
                                    .orElseThrow()
                            : name;
            scene.running(place, "on-" + name);
        }
        evacuated.forEach(name -> scene.status("Evacuated", name));
        down.forEach(scene::silent);
        underway.forEach(scene::operation);
        if (isHalfUpdated()) {
            scene.interrupted(new Trouble.NoAnswer("waiting"));
        }
        extras.accept(ceph.mark(scene));
        var image =
                scene.image().withObservation(statements).withObservation(new WorkRecords(work));
        return new RunSurvey(image, Map.copyOf(errors), Map.of(), false)
                .with(CephSurvey.take(ceph, image, this));
    }

    @Override
    public CephServices cephServices() {
        return ceph;
    }

    @Override
    public synchronized Probe probe(String member, String url) {
        if (tunnel.isPresent()) {
            return Probe.without(Standing.UNKNOWN);
        }
        if (down.contains(member)) {
            return Probe.without(Standing.SILENT);
        }
        if (updated.contains(member) && isHalfUpdated()) {
            return Probe.without(Standing.WAITING);
        }
        var version = versions.getOrDefault(member, updated.contains(member) ? "7.0.2" : "6.0.4");
        return new Probe(Standing.CURRENT, version, bootedAt(member).getEpochSecond(), tellsUptime);
    }

    @Override
    public boolean missesHeartbeat(String member) {
        return unheard.contains(member);
    }

    @Override
    public void startAgain(List<InstanceKey> instances, boolean production) {
        started.addAll(instances);
    }

    @Override
    public synchronized void finishMoves(String member, boolean production) {
        actions.add("FINISH MOVES " + member);
    }

    @Override
    public synchronized Future<InstanceCommand.Result> awaitReady(
            InstanceKey instance, ReadinessCheck check, boolean production) {
        actions.add("READY " + instance.name());
        var failure =
                Optional.of(Phrase.verbatim("refused"))
                        .filter(_ -> unready.contains(instance.name()));
        var result = new CompletableFuture<InstanceCommand.Result>();
        after(
                3,
                () ->
                        result.complete(
                                new InstanceCommand.Result(OptionalInt.empty(), "", failure)));
        return result;
    }

    @Override
    public synchronized Future<ResultReport> readAgain(ResultReport report) {
        var result = new CompletableFuture<ResultReport>();
        after(1, () -> result.complete(readBack(report.completed().getFirst())));
        return result;
    }

    private ResultReport readBack(Remark completed) {
        return new ResultReport(findings, List.of(), List.of(completed));
    }

    private Instant bootedAt(String member) {
        return booted.getOrDefault(member, Instant.EPOCH);
    }

    @Override
    public synchronized Optional<Duration> uptime(String member) {
        return down.contains(member) || !tellsUptime
                ? Optional.empty()
                : Optional.of(Duration.between(bootedAt(member), now));
    }

    @Override
    public synchronized Optional<RunMarker> marker() {
        return marker;
    }

    @Override
    public synchronized void claim(RunMarker wanted, boolean production) {
        if (marker.isPresent()) {
            throw new RefusedException(Phrase.verbatim("exists"));
        }
        marker = Optional.of(wanted);
    }

    @Override
    public synchronized boolean publish(String run, RunProgress progress, boolean production) {
        if (refusesProgress) {
            throw new RefusedException(Phrase.verbatim("no leader"));
        }
        return marker.filter(held -> held.run().equals(run)).isPresent() && published.add(progress);
    }

    @Override
    public synchronized void report(WorkEvent event) {
        reported.add(event);
    }

    @Override
    public synchronized void release(String run, boolean production) {
        marker = marker.filter(held -> !held.run().equals(run));
    }

    @Override
    public List<Remark> refusals(boolean production) {
        return mark.readOnly() || (mark.isProduction() && !production)
                ? List.of(new Remark(Tone.DANGER, Phrase.verbatim("marked")))
                : List.of();
    }

    @Override
    public <T> T guarded(boolean production, Supplier<T> work) {
        expect(refusals(production).isEmpty(), "a mark was passed over");
        return work.get();
    }

    @Override
    public synchronized Future<Outcome> start(MaintenancePlan plan, boolean production) {
        var member = plan.forecast().member();
        boolean leaves = plan.forecast() instanceof EvacuationForecast;
        act(leaves ? Step.EVACUATE : Step.RESTORE, member);
        plans.add(plan);
        if (!leaves && restoreRefusal.isPresent()) {
            var refusal = new Remark(Tone.DANGER, restoreRefusal.get());
            return CompletableFuture.completedFuture(
                    new Outcome(false, List.of(refusal), Map.of(), Optional.empty()));
        }
        expect(
                leaves != evacuated.contains(member) && !down.contains(member),
                "wrong state of " + member);
        underway.put(member, (leaves ? "Evacuating" : "Restoring") + " cluster member");
        evacuated.add(member);
        var result = new CompletableFuture<Outcome>();
        after(
                2,
                () -> {
                    underway.remove(member);
                    boolean fails = exitCodes.containsKey("EVACUATE " + member) && leaves;
                    if (!leaves || fails) {
                        evacuated.remove(member);
                    }
                    var remark =
                            new Remark(Tone.NEUTRAL, Phrase.verbatim(fails ? "disk full" : "done"));
                    var own = new Outcome(!fails, List.of(remark), Map.of(), Optional.empty());
                    result.complete(fails ? own : own.withReport(readBack(remark)));
                });
        return result;
    }

    private void act(Step step, String member) {
        actions.add(step + " " + member);
        expect(marker.isPresent(), step + " without the marker");
        boolean followsUpdate = step == Step.UPDATE && done(Step.UPDATE).size() > 1;
        expect(
                followsUpdate || surveyed.equals(now),
                step + " of " + member + " without fresh data");
    }

    private void expect(boolean condition, String otherwise) {
        if (!condition) {
            violations.add(otherwise);
        }
    }

    @Override
    public Optional<SshProblem> tunnelProblem() {
        return tunnel;
    }

    @Override
    public boolean hasLoginEnded() {
        return loginEnded;
    }

    @Override
    public boolean isSocket() {
        return false;
    }

    @Override
    public String dump(String run) {
        throw new AssertionError("Only a connection over a unix socket may ask for a dump");
    }

    private boolean isReached(String member) {
        return !down.contains(member) && !withoutSsh.contains(member);
    }

    private synchronized HostReply identity(String member) {
        return isReached(member)
                ? RecordedHosts.identity(urls.getOrDefault(member, ""))
                : new HostReply.Unusable(Phrase.verbatim("no route"));
    }

    @Override
    public synchronized HostReply bootId(RollingRequest request, MemberRun member) {
        return isReached(member.name())
                ? new HostReply.Succeeded(bootedAt(member.name()).toString())
                : identity(member.name());
    }

    @Override
    public synchronized JobState start(HostJob job) {
        var member = job.member().name();
        var step = job.step();
        act(step, member);
        int code = exitCodes.getOrDefault(step + " " + member, 0);
        jobs.put(key(job), new JobState.Running());
        after(2, () -> jobs.put(key(job), new JobState.Ended(code, code == 0 ? "" : "broken")));
        if (step == Step.UPDATE && code == 0) {
            expect(evacuated.isEmpty() && down.isEmpty(), "update with a member away");
            after(1, () -> updated.add(member));
        }
        if (step == Step.REBOOT && code == 0) {
            expect(
                    evacuated.contains(member) && !underway.containsKey(member),
                    "reboot of " + member + " in service");
            expect(
                    Stream.of("m1", "m2", "m3")
                                    .filter(one -> one.equals(member) || down.contains(one))
                                    .count()
                            < 2,
                    "quorum lost");
            expect(
                    !ceph.names.contains(member)
                            || (ceph.noout.contains(member) && ceph.obstacles.isEmpty()),
                    "reboot of " + member + " without the consent of Ceph");
            reboot(member);
            return new JobState.Unreachable(Phrase.verbatim("connection closed"));
        }
        return poll(job);
    }

    @Override
    public synchronized JobState poll(HostJob job) {
        return isReached(job.member().name())
                ? jobs.getOrDefault(key(job), new JobState.Absent())
                : new JobState.Unreachable(Phrase.verbatim("no route"));
    }

    private static String key(HostJob job) {
        return job.step() + " " + job.member().name() + " " + job.attempt();
    }
}
