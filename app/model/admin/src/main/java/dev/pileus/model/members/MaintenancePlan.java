package dev.pileus.model.members;

import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.ExpectedMaintenance;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.PlanStep;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.members.maintenance.MaintenanceProgress;
import dev.pileus.model.members.maintenance.MaintenanceResult;
import dev.pileus.model.members.maintenance.MaintenanceRunner;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The evacuation or restore of a member, with one row per instance. The server runs it as a single
/// operation, which the activity pane already shows.
///
/// @param domain the member's new failure domain; empty to keep the current one
/// @param ceph whether the member is evacuated while its Ceph daemons keep running
public record MaintenancePlan(
        MaintenanceForecast forecast,
        StockCommands commands,
        String domain,
        boolean ceph,
        ServiceWarnings services)
        implements PlannedChange {

    /// Returns the plan of a forecast alone, for a caller that asks the host's services itself.
    public static MaintenancePlan of(MaintenanceForecast forecast, StockCommands commands) {
        return new MaintenancePlan(forecast, commands, "", false, ServiceWarnings.NONE);
    }

    public static MaintenancePlan evacuation(
            ClusterImage image, String member, EvacuationMode mode, StockCommands commands) {
        var forecast = EvacuationForecast.of(image, member, mode, commands.remote());
        boolean ceph = image.member(member).filter(MemberImage::hasManagedCeph).isPresent();
        var services =
                forecast.canRun() && MaintenanceRefusals.of(forecast, image).isEmpty()
                        ? ServiceWarnings.ofEvacuation(image, member)
                        : ServiceWarnings.NONE;
        return new MaintenancePlan(forecast, commands, "", ceph, services);
    }

    public static MaintenancePlan restore(
            ClusterImage image,
            String member,
            RestoreMode mode,
            String domain,
            StockCommands commands) {
        var forecast = RestoreForecast.of(image, member, mode, commands.remote());
        return new MaintenancePlan(forecast, commands, domain, false, ServiceWarnings.NONE);
    }

    /// Returns this plan, or a [RefusedPlan] if a fault that Health reports is certain to fail it.
    public PlannedChange orRefused(ClusterImage image) {
        return MaintenanceRefusals.of(forecast, image)
                .map(reason -> RefusedPlan.of(this, reason))
                .orElse(this);
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return new MaintenanceTexts(messages).sheet(this);
    }

    @Override
    public List<Remark> verdicts() {
        if (!(forecast instanceof EvacuationForecast evacuation) || !forecast.canRun()) {
            return List.of();
        }
        var quorum = QuorumTexts.of(forecast.member(), evacuation.quorum());
        // The quorum's verdict alone would suggest that a member of Ceph may go down.
        return ceph
                ? List.of(quorum, Remark.caution("plan.result.ceph", forecast.member()))
                : List.of(quorum);
    }

    @Override
    public List<Remark> cautions() {
        var cautions = new ArrayList<>(services.remarks());
        cautions.addAll(MaintenanceTexts.cautions(forecast));
        if (changesDomain()) {
            cautions.add(Remark.caution("plan.caution.domain", forecast.member(), domain));
        }
        return cautions;
    }

    private boolean changesDomain() {
        return !domain.isEmpty() && forecast.canRun();
    }

    /// Returns the equivalent commands of the stock client, one a line.
    String commandLines() {
        var following =
                forecast.steps().stream().map(PlanStep::command).collect(Collectors.joining("\n"));
        if (!changesDomain()) {
            return following;
        }
        var change =
                commands.isLxc()
                        ? commands.cluster("edit", forecast.member())
                        : commands.cluster(
                                "set", forecast.member(), "-p", "failure_domain=" + domain);
        return change + "\n" + following;
    }

    @Override
    public List<Remark> obstacles() {
        return MaintenanceTexts.obstacles(forecast);
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return services.acknowledgement(MaintenanceTexts.acknowledgement(forecast));
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return Stream.concat(
                        services.effects().stream(),
                        MaintenanceEffects.of(forecast, image).stream())
                .toList();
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

    public static State state(MaintenanceProgress.Stage stage) {
        return new State(Phrase.of("plan.stage." + InstanceTexts.word(stage)), Tone.OK);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        var readBack = context.readBack();
        var judged = new ConcurrentHashMap<InstanceKey, InstanceResult>();
        var took = new AtomicReference<>(Duration.ZERO);
        var expected =
                readBack.withBaselines(
                        ExpectedMaintenance.of(
                                forecast, took::get, found -> judged.put(found.instance(), found)));
        if (!domain.isEmpty()) {
            context.server()
                    .members()
                    .change(forecast.member(), old -> old.withFailureDomain(domain));
        }
        long begun = System.nanoTime();

        var result =
                new MaintenanceRunner(context, forecast, what -> progress.tell(what, -1)).run();
        if (!result.isDone()) {
            result.leftStopped()
                    .forEach(left -> readBack.found(ExpectedInstance.leftStopped(left.instance())));
            return outcome(result, true);
        }
        took.set(Duration.ofNanos(System.nanoTime() - begun));
        readBack.expect(expected);
        boolean confirmed = readBack.confirm().isAsPlanned();
        return services.addTo(outcome(result.with(judged), confirmed));
    }

    /// Returns the plan's own outcome, to which the runner adds the findings of the read-back.
    ///
    /// @param confirmed false if the read-back has found a problem; nothing is then called as
    ///   planned
    Outcome outcome(MaintenanceResult result, boolean confirmed) {
        var states = new HashMap<Object, State>();
        for (var instance : result.instances()) {
            boolean doubtful =
                    !confirmed && instance.verdict() == InstanceResult.Verdict.AS_PLANNED;
            states.put(instance.instance(), doubtful ? State.DONE : state(instance));
        }
        var remarks =
                result.isDone()
                        ? List.of(OutcomeTexts.completed(result, confirmed && result.isAsPlanned()))
                        : OutcomeTexts.of(result);
        var stopped = result.leftStopped().stream().map(InstanceResult::instance).toList();
        return new Outcome(
                result.isDone(),
                ceph && result.isDone()
                        ? List.of(OutcomeTexts.withCeph(remarks.getFirst(), forecast))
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
