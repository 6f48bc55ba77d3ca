package dev.pileus.model.members;

import dev.pileus.model.actions.PlanProgress;
import dev.pileus.model.actions.PlanResult.InstanceResult;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.internal.expected.ExpectedMaintenance;
import dev.pileus.model.internal.readback.ReadBack;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.Plan;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.plan.internal.ReleasedForecasts;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The evacuation or restore of a member, with one row per instance. The server runs it as a single
/// operation, which the activity pane already shows.
///
/// @param domain the member's new failure domain; empty to keep the current one
/// @param ceph whether the member is evacuated while its Ceph daemons keep running
public record MaintenancePlan(Plan plan, StockCommands commands, String domain, boolean ceph)
        implements PlannedChange {
    public MaintenancePlan(Plan plan, StockCommands commands, String domain) {
        this(plan, commands, domain, false);
    }

    public MaintenancePlan(Plan plan, StockCommands commands) {
        this(plan, commands, "");
    }

    @Override
    public PlanSheet sheet(Messages messages) {

        var sheet = new MaintenanceTexts(messages).of(ReleasedForecasts.decode(plan));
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
        return withCeph(MaintenanceTexts.verdicts(plan));
    }

    /// Adds a caution that Ceph may still need the member, since the quorum verdict alone suggests
    /// that it may go down.
    private List<Remark> withCeph(List<Remark> verdicts) {
        var unasked = Remark.caution("plan.result.ceph", plan.member());
        return ceph && plan.canRun()
                ? Stream.concat(verdicts.stream(), Stream.of(unasked)).toList()
                : verdicts;
    }

    @Override
    public List<Remark> cautions() {
        return withDomain(MaintenanceTexts.cautions(ReleasedForecasts.decode(plan)));
    }

    private boolean changesDomain() {
        return !domain.isEmpty() && plan.canRun();
    }

    private List<Remark> withDomain(List<Remark> remarks) {
        var moved = Remark.caution("plan.caution.domain", plan.member(), domain);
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
                        ? commands.cluster("edit", plan.member())
                        : commands.cluster("set", plan.member(), "-p", "failure_domain=" + domain);
        return change + "\n" + following;
    }

    @Override
    public List<Remark> obstacles() {
        return MaintenanceTexts.obstacles(ReleasedForecasts.decode(plan).plan());
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return MaintenanceTexts.acknowledgement(plan);
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return DataIdentity.of(MaintenanceTexts.deleted(plan).orElse(List.of()), image);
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
        PlanProgress.of(plan, now)
                .stages()
                .forEach((instance, stage) -> states.put(instance, state(stage)));
        return states;
    }

    static State state(PlanProgress.Stage stage) {
        return new State(Phrase.of("plan.stage." + InstanceTexts.word(stage)), Tone.OK);
    }

    @Override
    public Outcome run(PlanRunner.Permit permit, Progress progress) {
        var server = permit.server();
        var readBack = ReadBack.current();
        var took = new AtomicReference<>(Duration.ZERO);
        var expected =
                readBack.withBaselines(
                        ExpectedMaintenance.of(plan, took::get, announcedIn(cautions())));
        if (!domain.isEmpty()) {
            server.members().change(plan.member(), old -> old.withFailureDomain(domain));
        }
        long begun = System.nanoTime();
        // Only an evacuation's own moves can be cancelled.
        var attempt =
                ScopedValue.where(
                                Task.STOPPED,
                                () -> plan instanceof EvacuationPlan && progress.isStopped())
                        .call(() -> MaintenanceAttempt.run(server, plan));
        if (!attempt.result().isDone()) {
            return outcome(attempt, true);
        }
        took.set(Duration.ofNanos(System.nanoTime() - begun));
        readBack.expect(expected);
        return outcome(attempt, readBack.confirm().isAsPlanned());
    }

    /// Returns a test for whether cautions announce that a listen address is cut off.
    static Predicate<String> announcedIn(List<Remark> cautions) {
        return address ->
                cautions.stream()
                        .anyMatch(one ->
                                one.detail() instanceof Phrase.Keyed keyed
                                        && keyed.arguments().contains(address));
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
                        ? List.of(OutcomeTexts.withCeph(remarks.getFirst(), plan))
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
