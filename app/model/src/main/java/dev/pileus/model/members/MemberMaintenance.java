package dev.pileus.model.members;

import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.ExpectedMaintenance;
import dev.pileus.model.change.expected.InstanceGoal.Judgement;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.Forecaster;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.Plan;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.members.maintenance.MaintenanceProgress;
import dev.pileus.model.members.maintenance.PlanProgress;
import dev.pileus.model.members.maintenance.PlanResult.InstanceResult;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// The evacuation or restore of a member, with one row per instance. The server runs it as a single
/// operation, which the activity pane already shows.
///
/// @param domain the member's new failure domain; empty to keep the current one
/// @param ceph whether the member is evacuated while its Ceph daemons keep running
public record MemberMaintenance(
        MaintenanceForecast<?> forecast, StockCommands commands, String domain, boolean ceph)
        implements PlannedChange {

    public static MemberMaintenance evacuation(
            ClusterImage image, String member, EvacuationMode mode, StockCommands commands) {
        var forecast = Forecaster.INSTANCE.evacuation(image, member, mode, commands.remote());
        boolean ceph = image.member(member).filter(MemberImage::hasManagedCeph).isPresent();
        return new MemberMaintenance(forecast, commands, "", ceph);
    }

    public Plan plan() {
        return forecast.plan();
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        var sheet = new MaintenanceTexts(messages).of(forecast);
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                withCeph(sheet.verdicts()),
                sheet.heads(),
                sheet.rows(),
                sheet.nothing(),
                sheet.after(),
                withDomain(sheet.remarks()),
                withDomainCommand(sheet.commands()),
                sheet.approval());
    }

    @Override
    public List<Remark> verdicts() {
        return withCeph(MaintenanceTexts.verdicts(plan()));
    }

    /// Adds a caution that Ceph may still need the member, since the quorum verdict alone suggests
    /// that it may go down.
    private List<Remark> withCeph(List<Remark> verdicts) {
        var unasked = Remark.caution("plan.result.ceph", plan().member());
        return ceph && plan().canRun()
                ? Stream.concat(verdicts.stream(), Stream.of(unasked)).toList()
                : verdicts;
    }

    @Override
    public List<Remark> cautions() {
        return withDomain(MaintenanceTexts.cautions(forecast));
    }

    private boolean changesDomain() {
        return !domain.isEmpty() && plan().canRun();
    }

    private List<Remark> withDomain(List<Remark> remarks) {
        var moved = Remark.caution("plan.caution.domain", plan().member(), domain);
        return changesDomain()
                ? Stream.concat(remarks.stream(), Stream.of(moved)).toList()
                : remarks;
    }

    private String withDomainCommand(String following) {
        if (!changesDomain()) {
            return following;
        }
        var change =
                commands.isLxc()
                        ? commands.cluster("edit", plan().member())
                        : commands.cluster(
                                "set", plan().member(), "-p", "failure_domain=" + domain);
        return change + "\n" + following;
    }

    @Override
    public List<Remark> obstacles() {
        return MaintenanceTexts.obstacles(forecast.plan());
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return MaintenanceTexts.acknowledgement(plan());
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return DataIdentity.of(MaintenanceTexts.deleted(plan()).orElse(List.of()), image);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return MaintenanceEffects.of(forecast, image);
    }

    @Override
    public boolean isDestructive() {
        return acknowledgement().isPresent();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Map<Object, State> states(ClusterImage now) {
        var states = new HashMap<Object, State>();
        MaintenanceProgress.of(forecast, now)
                .stages()
                .forEach((instance, stage) -> states.put(instance, state(stage)));
        return states;
    }

    public static State state(PlanProgress.Stage stage) {
        return new State(Phrase.of("plan.stage." + InstanceTexts.word(stage)), Tone.OK);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var readBack = context.readBack();
        var judged = new ConcurrentHashMap<InstanceKey, Optional<Judgement>>();
        var took = new AtomicReference<>(Duration.ZERO);
        var expected =
                readBack.withBaselines(ExpectedMaintenance.of(forecast, took::get, judged::put));
        if (!domain.isEmpty()) {
            context.server()
                    .members()
                    .change(plan().member(), old -> old.withFailureDomain(domain));
        }
        long begun = System.nanoTime();

        var attempt = MaintenanceAttempt.run(context, forecast, what -> progress.tell(what, -1));
        if (!attempt.result().isDone()) {
            attempt.result()
                    .leftStopped()
                    .forEach(left -> readBack.found(ExpectedInstance.leftStopped(left.instance())));
            return outcome(attempt, true);
        }
        took.set(Duration.ofNanos(System.nanoTime() - begun));
        readBack.expect(expected);
        boolean confirmed = readBack.confirm().isAsPlanned();
        return outcome(attempt.with(judged), confirmed);
    }

    /// Returns the plan's own outcome, to which the runner adds the findings of the read-back.
    ///
    /// @param confirmed false if the read-back has found a problem; nothing is then called as
    ///   planned
    Outcome outcome(MaintenanceAttempt attempt, boolean confirmed) {
        var result = attempt.result();
        var states = new HashMap<Object, State>();
        for (var one : result.instances()) {
            boolean doubtful = !confirmed && one.verdict() == InstanceResult.Verdict.AS_PLANNED;
            states.put(one.instance(), doubtful ? State.DONE : state(one));
        }
        var remarks =
                result.isDone()
                        ? List.of(OutcomeTexts.completed(result, confirmed && result.isAsPlanned()))
                        : OutcomeTexts.of(result, attempt.headline());
        var stopped = result.leftStopped().stream().map(InstanceResult::instance).toList();
        return new Outcome(
                result.isDone(),
                ceph && result.isDone()
                        ? List.of(OutcomeTexts.withCeph(remarks.getFirst(), plan()))
                        : remarks,
                states,
                stopped.isEmpty()
                        ? Optional.empty()
                        : Optional.of(
                                new FollowUp(
                                        Phrase.of("plan.startAgain.do", stopped.size()),
                                        PowerChange.start(stopped, commands))));
    }

    private static State state(InstanceResult result) {
        return new State(
                Phrase.of("plan.ended." + InstanceTexts.word(result.verdict()), result.location()),
                switch (result.verdict()) {
                    case AS_PLANNED -> Tone.OK;
                    case ELSEWHERE, NOT_MOVED, STILL_RUNS -> Tone.CAUTION;
                    case LEFT_STOPPED, GONE -> Tone.DANGER;
                });
    }
}
