package dev.pileus.model.rolling;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.MaintenanceForecast;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.maintenance.DisplacedInstances;
import dev.pileus.model.rolling.plan.CapacityRules;
import dev.pileus.model.rolling.plan.GateRules;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evacuates and restores the members of the current turn one after the other. After a restart of
/// the console, it follows the operation that was already begun.
final class MaintenanceSteps implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceSteps.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(15);
    private static final int NAMED = 20;
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final RunContext context;
    private final ResultGate results;
    private final ReadinessGate readiness;
    private final ReplicaGate replicas;

    /// The evacuation or restore that this console has started, kept until its end is recorded.
    private Optional<Future<Outcome>> own = Optional.empty();

    /// When the current restore was first refused because the member was still starting.
    private Optional<Instant> startingSince = Optional.empty();

    MaintenanceSteps(RunContext context) {
        this.context = context;
        results = new ResultGate(context);
        readiness = new ReadinessGate(context);
        replicas = new ReplicaGate(context);
    }

    boolean advance(Step step) {
        var member = context.run().needing(step).getFirst();
        if (member.is(step, StepState.Status.FAILED)) {
            return context.hold(
                    HostSteps.failure(step, List.of(member), List.of(Choice.RETRY, Choice.SKIP)));
        }
        if (member.state(step).isPending()) {
            forgetOperation();
            return step == Step.EVACUATE ? evacuate(member) : restore(member);
        }
        if (own.isEmpty()) {
            return rejoin(step, member, Optional.empty());
        }
        var operation = own.get();
        if (!operation.isDone()) {
            return false;
        }
        if (operation.state() != Future.State.SUCCESS) {
            LOG.error("{} of {} broke off", step, member.name(), operation.exceptionNow());
            return rejoin(step, member, Optional.of(describe(operation.exceptionNow())));
        }
        var outcome = operation.resultNow();
        var report = outcome.report();
        if (report.isPresent()) {
            if (!results.passes(step, member, report.get())) {
                return false;
            }
            var note = results.latest(report.get()).remarks().getFirst().sentences();
            return complete(step, member, context.cluster()::survey, note);
        }
        var words =
                new Phrase.Joined(" ", outcome.remarks().stream().map(Remark::sentences).toList());
        return outcome.isDone()
                ? complete(step, member, context.cluster()::survey, outcome.summary())
                : rejoin(step, member, Optional.of(words));
    }

    private static Phrase describe(Throwable thrown) {
        return thrown instanceof ClientException failed
                        && failed.failure() instanceof Failure.LoginFailed login
                ? LoginTexts.of(login)
                : Phrase.verbatim(thrown.toString());
    }

    /// Ends a step that the server has completed, once the member's instances are ready.
    private boolean complete(Step step, MemberRun member, Supplier<RunSurvey> fresh, Phrase note) {
        return readiness.passes(step, List.of(member.name()), member.instances(), fresh)
                && end(step, member, StepState.Status.DONE, note);
    }

    private boolean evacuate(MemberRun member) {
        var run = context.run();
        var name = member.name();
        var turn =
                run.inTurn().stream()
                        .filter(one -> one.needs(Step.SETTLE))
                        .map(MemberRun::name)
                        .toList();
        var gates = context.beforeTurn(context.gates(), turn);
        if (!context.passes(gates, List.of(name), Step.EVACUATE)) {
            return false;
        }
        var survey = gates.survey();
        if (survey.status(name) != MemberStatus.EVACUATED) {
            var plan = CapacityRules.evacuationForecast(survey.image(), name, run.request());
            return replicas.passes(gates, Step.EVACUATE, plan, turn)
                    && begin(Step.EVACUATE, member, plan, survey);
        }
        if (member.state(Step.EVACUATE).attempt() > 1) {
            // An earlier attempt has completed it; its result is checked as that of an unseen step.
            return context.advance(
                    draft -> draft.step(name, Step.EVACUATE, state -> state.begun(context.now())));
        }
        var why = Phrase.of("rollingrun.step.evacuatedBefore");
        return context.advance(draft -> {
            Stream.of(Step.EVACUATE, Step.RESTORE)
                    .forEach(step ->
                            draft.step(
                                    name,
                                    step,
                                    state ->
                                            state.end(
                                                    StepState.Status.SKIPPED, context.now(), why)));
            draft.accept(Set.of(RunBaseline.outOfService(name)));
        });
    }

    private boolean restore(MemberRun member) {
        var name = member.name();
        var gates = new GateRules(context.gates(), context.run().members()).beforeRestore(name);
        var survey = gates.survey();
        if (gates.allPassed() && context.cluster().missesHeartbeat(name)) {
            gates.add(Gate.open(Gate.Kind.MEMBER, Phrase.of("rollingrun.gate.heartbeat", name)));
        }
        if (!context.passes(gates, List.of(name), Step.RESTORE)) {
            return false;
        }
        noteStrays(member, survey);
        var plan = CapacityRules.restoreForecast(survey.image(), name);
        if (!survey.status(name).inMaintenance() && plan.moves().isEmpty()) {
            return end(Step.RESTORE, member, StepState.Status.DONE, Phrase.verbatim(""));
        }
        if (!replicas.passes(gates, Step.RESTORE, plan, List.of())) {
            return false;
        }
        var running = DisplacedInstances.running(survey.image().instances(), name);
        var keys = running.stream().map(key -> RunBaseline.returning(member, key)).toList();
        context.advance(draft -> draft.accept(Set.copyOf(keys)));
        return begin(Step.RESTORE, member, plan, survey);
    }

    /// Notes the instances that ran on the member, and that wait for the restore of another one.
    private void noteStrays(MemberRun member, RunSurvey survey) {
        var ran = Set.copyOf(member.instances());
        var strays =
                survey.image().instances().stream()
                        .filter(instance -> ran.contains(InstanceKey.of(instance)))
                        .filter(instance -> !instance.location().equals(member.name()))
                        .filter(Origins::isAway)
                        .filter(instance -> !Origins.of(instance).equals(member.name()))
                        .map(instance -> InstanceKey.of(instance).title())
                        .toList();
        var note =
                Remark.caution(
                        "rollingrun.note.strays",
                        Phrase.firstOf(strays, NAMED, ", "),
                        member.name(),
                        strays.size());
        if (!strays.isEmpty() && !context.run().notes().contains(note)) {
            context.advance(draft -> draft.note(note));
        }
    }

    /// Starts what a step has stopped, in case that its failure was not seen as it happened.
    private void startAgain(RunSurvey survey, Predicate<Instance> ran) {
        var stopped =
                survey.image().instances().stream()
                        .filter(one -> !one.isUp() && ran.test(one))
                        .map(InstanceKey::of)
                        .toList();
        if (!stopped.isEmpty()) {
            context.cluster().startAgain(stopped, context.production());
        }
    }

    private boolean begin(
            Step step, MemberRun member, MaintenanceForecast forecast, RunSurvey survey) {
        var commands = new StockCommands(survey.image().server().product(), "");
        // Omits the caution that Ceph was not checked, since CephGates checks it.
        var plan = MaintenancePlan.of(forecast, commands);
        context.advance(
                draft -> draft.step(member.name(), step, state -> state.begun(context.now())));
        own = Optional.of(context.cluster().start(plan, context.production()));
        return true;
    }

    /// Determines the result of an evacuation or a restore from the member's status and operations.
    ///
    /// @param failure the error that this console has seen, which may be only a lost connection
    private boolean rejoin(Step step, MemberRun member, Optional<Phrase> failure) {
        var name = member.name();
        var survey = context.cluster().survey();
        // Waits for the member to respond: until then its operations are missing from the list.
        if (!survey.doubts().isEmpty() || !survey.answers(name)) {
            return await(
                    step,
                    name,
                    Gate.unknown(
                            Gate.Kind.MEMBER,
                            context.tunnelProblem(name).orElse(GateRules.silent(List.of(name)))),
                    context.limits().gate());
        }
        if (survey.isUnderway(name)) {
            close();
            var text = Phrase.of("rollingrun.gate.running", Names.of(step), name);
            return await(step, name, Gate.open(Gate.Kind.MEMBER, text), context.limits().command());
        }
        if (step == Step.RESTORE && failure.filter(MaintenanceSteps::isStillStarting).isPresent()) {
            return retryRestore(member, failure.orElseThrow());
        }
        if (step == Step.RESTORE && survey.status(name).inMaintenance()) {
            var baseline = context.run().baseline();
            startAgain(
                    survey,
                    one -> baseline.accepts(RunBaseline.returning(member, InstanceKey.of(one))));
        }
        // A lapse of the login ends only the wait, not the operation.
        if (failure.isPresent() && !LoginTexts.isIn(failure.get())) {
            return end(step, member, StepState.Status.FAILED, failure.get());
        }
        var unfinished =
                MoveMark.all(survey.image().instances()).stream()
                        .filter(mark -> mark.concerns(name))
                        .findFirst();
        if (unfinished.isPresent()) {
            context.cluster().finishMoves(name, context.production());
            var mark = unfinished.get();
            var text =
                    Phrase.of("move.health.left", mark.instance().title(), mark.from(), mark.to());
            return await(step, name, Gate.open(Gate.Kind.MEMBER, text), context.limits().command());
        }
        if (isReached(step, name, survey)) {
            return results.passesUnseen(step, member, survey)
                    && complete(step, member, () -> survey, Phrase.verbatim(""));
        }
        if (step == Step.EVACUATE) {
            // The console of 0.6.0 may have ended between the stop and the start of a replica.
            startAgain(
                    survey,
                    one ->
                            one.volatileKey(Instance.EVACUATE_ORIGIN).equals(name)
                                    && member.instances().contains(InstanceKey.of(one)));
        }
        // Retries the step, with its preconditions: it was never sent, or failed unobserved.
        return context.advance(draft -> draft.step(name, step, StepState::again));
    }

    /// A restored member is online before its instances are back.
    private static boolean isReached(Step step, String name, RunSurvey survey) {
        return step == Step.EVACUATE
                ? survey.status(name) == MemberStatus.EVACUATED
                : survey.status(name) == MemberStatus.ONLINE
                        && CapacityRules.restoreForecast(survey.image(), name).moves().isEmpty();
    }

    /// Recognizes LXD's refusal to restore a member whose pools or networks are not up. Only its
    /// text tells it from other refusals.
    private static boolean isStillStarting(Phrase failure) {
        return ENGLISH.text(failure).contains("started yet");
    }

    /// Repeats a refused restore at intervals, and fails it after the time limit of a reboot.
    private boolean retryRestore(MemberRun member, Phrase refusal) {
        var now = context.now();
        var since = startingSince.orElse(now);
        startingSince = Optional.of(since);
        var limit = context.limits().reboot();
        if (!now.isBefore(since.plus(limit))) {
            return end(Step.RESTORE, member, StepState.Status.FAILED, refusal);
        }
        if (now.isBefore(member.state(Step.RESTORE).began().orElse(since).plus(RETRY_INTERVAL))) {
            return await(Step.RESTORE, member.name(), Gate.open(Gate.Kind.MEMBER, refusal), limit);
        }
        return context.advance(
                draft -> draft.step(member.name(), Step.RESTORE, StepState::withdrawn));
    }

    private boolean await(Step step, String name, Gate gate, Duration limit) {
        var reason =
                new Remark(
                        Tone.DANGER,
                        Phrase.of("rollingrun.hold.unknown", Names.of(step), name),
                        gate.text());
        return context.await(
                List.of(gate),
                limit,
                () -> Hold.of(Hold.Kind.OVERDUE, List.of(name), step, reason));
    }

    private boolean end(Step step, MemberRun member, StepState.Status status, Phrase note) {
        startingSince = Optional.empty();
        context.advance(draft ->
                draft.step(member.name(), step, state -> state.end(status, context.now(), note)));
        close();
        return true;
    }

    /// Stops waiting for the evacuation or restore. The server's operation continues, and the
    /// console's own moves are cancelled.
    @Override
    public void close() {
        forgetOperation();
        replicas.close();
    }

    private void forgetOperation() {
        own.ifPresent(operation -> operation.cancel(true));
        own = Optional.empty();
        results.close();
        readiness.close();
    }
}
