package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.ServerRules;
import dev.pileus.model.hosts.services.CephFlags;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The steps of a shutdown, as the cluster's present state foretells them.
///
/// @param outages one for each instance that is up
/// @param powersOff whether the console reaches any host
record ShutdownPlan(
        List<Step> steps,
        List<Effect> outages,
        List<Remark> cautions,
        List<Remark> obstacles,
        boolean powersOff,
        boolean resumes)
        implements Checklist {
    private static final Duration LONG_OUTAGE = Duration.ofDays(7);

    static ShutdownPlan of(ShutdownRequest request, PlanFacts facts) {
        var image = facts.image();
        var site = facts.get(Site.NEED);
        var up = image.instances().stream().filter(Instance::isUp).toList();
        var members = image.members().stream().filter(MemberImage::answers).toList();
        return new ShutdownPlan(
                steps(request, site, up, members, facts),
                up.stream().map(ShutdownPlan::effect).toList(),
                cautions(image, site, request),
                obstacles(image, up, site),
                members.stream().anyMatch(one -> site.hasSsh(one.name())),
                OwnWork.of(image).shutdown().isPresent());
    }

    private static List<Step> steps(
            ShutdownRequest request,
            Site site,
            List<Instance> up,
            List<MemberImage> members,
            PlanFacts facts) {
        var names = members.stream().map(MemberImage::name).toList();
        var instances =
                Lists.byPriority(up, InstanceStops.PRIORITY).stream()
                        .flatMap(List::stream)
                        .toList();
        var titles = Lists.titles(instances);
        var steps = new ArrayList<Step>();
        steps.add(Checklist.step("note", List.of(), new Noting(site), up.size()));
        steps.add(
                Checklist.step(
                        "stop", titles, new InstanceStops(site, request.force()), up.size()));
        steps.add(Checklist.step("rest", names, new Resting(site), names.size()));
        var flags = CephFlags.of(site.inform(facts.image()));
        if (!flags.isEmpty()) {
            steps.add(
                    Checklist.step(
                            "ceph",
                            List.of("Ceph"),
                            new CephSteps.Flagging(site, flags),
                            flags.size()));
        }
        var kind = names.stream().anyMatch(site::hasSsh) ? "off" : "byHand";
        steps.add(Checklist.step(kind, names, new PowerOff(site), names.size()));
        return steps;
    }

    private static Effect effect(Instance instance) {
        var subject = Affected.of(InstanceKey.of(instance));
        return instance.isRunning()
                ? Effect.of(Effect.Kind.DOWN, subject, "shutdown.effect.down")
                : Effect.stopped(subject).because(Phrase.of("shutdown.effect.paused"));
    }

    private static List<Remark> cautions(ClusterImage image, Site site, ShutdownRequest request) {
        var cautions = new ArrayList<Remark>();
        var silent =
                image.members().stream()
                        .filter(one -> !one.answers())
                        .map(MemberImage::name)
                        .toList();
        if (!silent.isEmpty()) {
            cautions.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("shutdown.silent", Lists.named(silent), silent.size()),
                            Phrase.of("shutdown.silent.detail")));
        }
        var broken =
                Lists.titles(
                        InstanceStops.broken(
                                image.instances(), Lists.minus(image.memberNames(), silent)));
        if (!broken.isEmpty()) {
            cautions.add(Remark.caution("shutdown.broken", Lists.named(broken), broken.size()));
        }
        WorkRecords.shutdownIn(image)
                .filter(earlier -> !earlier.holds())
                .ifPresent(earlier ->
                        cautions.add(
                                new Remark(
                                        Tone.CAUTION,
                                        Phrase.of("shutdown.carriedOver"),
                                        earlier.remainder())));
        if (image.capabilities().access().acmeMayCrashLeader()
                && AcmeStatus.of(image)
                        .filter(acme -> acme.isDue(image.takenAt().plus(LONG_OUTAGE)))
                        .isPresent()) {
            cautions.add(Remark.caution("shutdown.acme"));
        }
        var holders = TokenCertificates.holders(image);
        if (!holders.isEmpty() && !image.capabilities().access().storesTokens()) {
            cautions.add(Remark.neutral("shutdown.tokens", Lists.named(holders), holders.size()));
        }
        var limits = image.instances().stream().filter(Instance::isUp).map(InstanceStops::limit);
        cautions.addAll(ShutdownLimit.remarks(limits.filter(ShutdownLimit::forces).toList()));
        if (request.force()) {
            cautions.add(Remark.caution("shutdown.forces"));
        }
        if (image.memberNames().stream().noneMatch(site::hasSsh)) {
            cautions.add(Remark.neutral("shutdown.noAccess"));
        }
        return cautions;
    }

    private static List<Remark> obstacles(ClusterImage image, List<Instance> up, Site site) {
        var obstacles = new ArrayList<>(StartupPlan.unreadable(image));
        up.stream()
                .filter(site.own()::isInside)
                .forEach(own -> obstacles.add(Remark.danger("shutdown.inside", Lists.title(own))));
        return obstacles;
    }

    @Override
    public String key() {
        return "shutdown.down.";
    }

    @Override
    public List<Object> arguments() {
        return List.of();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return outages;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(Phrase.of("shutdown.acknowledgement")).filter(_ -> powersOff);
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean changesHosts() {
        return true;
    }

    @Override
    public Optional<WorkClaim> claim() {
        return Optional.of(WorkClaim.ofAll(WorkClaim.Kind.SHUTDOWN));
    }

    /// Ends as done only if it is safe to cut the power, since a script may go on to do that.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var doubts = new ArrayList<Remark>();
        var outcome =
                runSteps(
                        context,
                        progress,
                        step ->
                                step.task() instanceof PowerOff last
                                        ? own -> doubts.addAll(last.doubts(own))
                                        : step.task());
        if (doubts.isEmpty()) {
            return outcome;
        }
        context.readBack()
                .confirm()
                .of(ResultFinding.Kind.NOTED)
                .forEach(note -> doubts.add(note.remark()));
        doubts.add(
                new Remark(
                        Tone.OK, Phrase.of("shutdown.prepared"), Phrase.of("shutdown.afterwards")));
        return new Outcome(false, doubts, outcome.states(), Optional.empty());
    }

    /// Stays on the screen, since the user must act on it.
    @Override
    public Remark result() {
        return new Remark(Tone.ACCENT, text("done"), Phrase.of("shutdown.afterwards"));
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return Optional.of(Remark.caution("shutdown.unfinished")).filter(_ -> !done.isEmpty());
    }

    /// Notes the members that answer, and what runs. Adds to an earlier record, whose instances are
    /// stopped already.
    private record Noting(Site site) implements Task {
        @Override
        public void run(StepContext context) {
            var states = new MemberStates(context);
            var members = states.answering();
            var instances = states.instances();
            site.ledger(context)
                    .open(before ->
                            InstanceStops.noting(MemberStates.noting(before, members), instances)
                                    .at(ShutdownRecord.Stage.STOPPING));
            context.readBack().found(ResultFinding.holds()); // the ledger has read it back
        }
    }

    private record Resting(Site site) implements Task {
        @Override
        public void run(StepContext context) {
            var states = new MemberStates(context);
            var members = states.answering();
            site.ledger(context).change(before -> MemberStates.noting(before, members));
            var server = context.server().server().get();
            var schedulers = new Schedulers(context.server(), site.ledger(context));
            if (!ServerRules.of(server).evacuationModes().contains(EvacuationMode.STOP)) {
                schedulers.suspend();
            }
            var batch = MemberStates.batch(context, members.size());
            batch.run(
                    members,
                    ClusterMember::serverName,
                    member -> states.evacuate(member.serverName(), Capabilities.of(server)));
            batch.require("shutdown.failed.rest");
            schedulers.resume();
            context.readBack()
                    .found(
                            states.check(
                                    members.stream().map(ClusterMember::serverName).toList(),
                                    true));
        }
    }
}
