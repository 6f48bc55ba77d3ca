package dev.pileus.model.members;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.expected.ExpectedMaintenance;
import dev.pileus.model.change.expected.InstanceGoal;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.maintenance.PlanStep;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.move.ForcedRetry;
import dev.pileus.model.instances.mover.MoveTexts;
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

/// The evacuation or restore of a member, with one row per instance.
///
/// @param domain the member's new failure domain; empty to keep the current one
/// @param ceph whether the member is evacuated while its Ceph daemons keep running
/// @param notes the effects that offer another way, or tell why the member was evacuated
public record MaintenancePlan(
        MaintenanceForecast forecast,
        StockCommands commands,
        String domain,
        boolean ceph,
        ServiceWarnings services,
        List<Effect> notes)
        implements PlannedChange {

    /// Returns the plan of a forecast alone, for a caller that asks the host's services itself.
    public static MaintenancePlan of(MaintenanceForecast forecast, StockCommands commands) {
        return new MaintenancePlan(forecast, commands, "", false, ServiceWarnings.NONE, List.of());
    }

    public static MaintenancePlan evacuation(
            ClusterImage image, String member, EvacuationMode mode, StockCommands commands) {
        return evacuation(
                image,
                EvacuationForecast.of(image, member, mode, commands.remote()),
                commands,
                List.of());
    }

    static MaintenancePlan evacuation(
            ClusterImage image,
            EvacuationForecast forecast,
            StockCommands commands,
            List<Effect> notes) {
        var member = forecast.member();
        boolean ceph = image.member(member).filter(MemberImage::hasManagedCeph).isPresent();
        var services =
                forecast.canRun() && MaintenanceRefusals.of(forecast, image).isEmpty()
                        ? ServiceWarnings.ofEvacuation(image, List.of(member))
                        : ServiceWarnings.NONE;
        return new MaintenancePlan(forecast, commands, "", ceph, services, notes);
    }

    public static MaintenancePlan restore(
            ClusterImage image,
            String member,
            RestoreMode mode,
            String domain,
            StockCommands commands) {
        var forecast = RestoreForecast.of(image, member, mode, commands.remote());
        var notes =
                image
                        .member(member)
                        .flatMap(found -> WorkRecord.ofMaintenance(found.member()))
                        .stream()
                        .map(work ->
                                Effect.of(
                                                Effect.Kind.NOTE,
                                                new Affected(Affected.Type.MEMBER, member),
                                                "work.evacuated")
                                        .because(work.attribution()));
        return new MaintenancePlan(
                forecast, commands, domain, false, ServiceWarnings.NONE, notes.toList());
    }

    /// Returns this plan as part of one that asks the hosts' services about all its members.
    MaintenancePlan withoutServices() {
        return new MaintenancePlan(forecast, commands, domain, ceph, ServiceWarnings.NONE, notes);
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

    /// Returns the nearest commands of the stock client, one a line.
    String commandLines() {
        var lines =
                forecast.steps().isEmpty()
                        ? forecast.moves().stream()
                                .flatMap(move -> move.commands(commands).stream())
                        : forecast.steps().stream().map(PlanStep::command);
        var following = lines.collect(Collectors.joining("\n"));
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
        return Stream.of(
                        services.effects(),
                        MaintenanceEffects.of(forecast, image),
                        ForcedRetry.effects(forecast.shutdowns()),
                        notes)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Optional<WorkClaim> claim() {
        return Optional.of(forecast.claim());
    }

    @Override
    public boolean leadsWithTable() {
        return true;
    }

    /// The activity pane shows the server's operation by itself, but not the console's moves.
    @Override
    public Optional<Phrase> activity() {
        var key =
                forecast instanceof EvacuationForecast
                        ? "activity.evacuating"
                        : "activity.restoring";
        return Optional.of(Phrase.of(key, forecast.member()))
                .filter(_ -> !forecast.moves().isEmpty());
    }

    /// The console's own moves report their rows themselves.
    @Override
    public boolean needsWatching() {
        return InstanceGoal.of(forecast).stream()
                .anyMatch(goal -> goal.changesSomething() && forecast.move(goal.key()).isEmpty());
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
        try {
            ForcedRetry.prepare(context, forecast.shutdowns());
        } catch (ClientException | FailedException failure) {
            return Outcome.failed(
                    List.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of("pause.force.failed"),
                                    ErrorTexts.of(failure))));
        }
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

        var result = new MaintenanceRunner(context, forecast, progress).run();
        if (!result.isDone()) {
            result.leftStopped()
                    .forEach(left -> readBack.found(ExpectedInstance.leftStopped(left.instance())));
            var failed = outcome(result, true);
            return ForcedRetry.offer(context.forcedStops(), this::remainder)
                    .map(failed::withFollowUp)
                    .orElse(failed);
        }
        took.set(Duration.ofNanos(System.nanoTime() - begun));
        readBack.expect(expected);
        boolean confirmed = readBack.confirm().isAsPlanned();
        return services.addTo(outcome(result.with(judged), confirmed));
    }

    /// Plans what a failed run has left to do. Instances that were to stay still do.
    private PlannedChange remainder(ClusterImage image) {
        var member = forecast.member();
        return switch (forecast) {
            case EvacuationForecast first -> {
                var staying =
                        first.instances().stream()
                                .map(InstanceForecast::key)
                                .filter(key -> first.move(key).isEmpty())
                                .toList();
                var again =
                        EvacuationForecast.of(
                                image, member, first.mode(), commands.remote(), staying);
                yield evacuation(image, again, commands, List.of()).orRefused(image);
            }
            case RestoreForecast first ->
                    restore(image, member, first.mode(), "", commands).orRefused(image);
        };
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
            var measured =
                    Optional.ofNullable(result.downtimes().get(instance.instance()))
                            .filter(_ -> instance.verdict() == InstanceResult.Verdict.AS_PLANNED)
                            .map(down ->
                                    new State(
                                            Phrase.of("move.down.row", MoveTexts.measured(down)),
                                            Tone.OK));
            states.put(
                    instance.instance(), measured.orElse(doubtful ? State.DONE : state(instance)));
        }
        var remarks = new ArrayList<Remark>();
        if (result.isDone()) {
            var completed = OutcomeTexts.completed(result, confirmed && result.isAsPlanned());
            remarks.add(ceph ? OutcomeTexts.withCeph(completed, forecast) : completed);
        } else {
            remarks.addAll(OutcomeTexts.of(result));
        }
        if (!result.downtimes().isEmpty()) {
            remarks.add(new Remark(Tone.NEUTRAL, MoveTexts.downtimes(result.downtimes())));
        }
        var stopped = result.leftStopped().stream().map(InstanceResult::instance).toList();
        return new Outcome(
                result.isDone(),
                remarks,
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
