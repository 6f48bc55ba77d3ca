package dev.pileus.model.rolling;

import dev.pileus.model.rolling.plan.GateRules;
import dev.pileus.model.rolling.plan.PlanNotes;
import dev.pileus.model.rolling.plan.TurnOrder;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunState.Waiting;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Runs the member-by-member phase of a rolling maintenance: selects the next members, and executes
/// their steps in order.
final class Turns implements AutoCloseable {
    private final RunContext context;
    private final HostSteps commands;
    private final MaintenanceSteps maintenance;
    private final Reboots reboots;
    private final ReadinessGate readiness;

    /// The time since which all checks after the current members' maintenance have kept passing.
    private Optional<Instant> calmSince = Optional.empty();

    Turns(RunContext context, HostSteps commands) {
        this.context = context;
        this.commands = commands;
        maintenance = new MaintenanceSteps(context);
        reboots = new Reboots(context);
        readiness = new ReadinessGate(context);
    }

    boolean advance() {
        var run = context.run();
        if (run.turn().isEmpty()) {
            return choose();
        }
        var step = run.step();
        if (step.isEmpty()) {
            return context.advance(draft -> draft.turn(List.of()));
        }
        return switch (step.get()) {
            case EVACUATE, RESTORE -> maintenance.advance(step.get());
            case REBOOT -> reboots.advance();
            case COMMAND ->
                    commands.advance(
                            Step.COMMAND, () -> context.beforeAction(run.needing(Step.COMMAND)));
            case SETTLE -> settle();
            case CHECK, BACKUP, DOWNLOAD, UPDATE ->
                    throw new IllegalStateException("No step of a turn: " + step);
        };
    }

    private boolean choose() {
        var run = context.run();
        var first = run.request().job().turnSteps().getFirst();
        var gates = context.gates();
        if (!gates.allPassed()) {
            return context.passes(gates, List.of(), first);
        }
        var survey = gates.survey();
        // Clears any Ceph `noout` flag that is still set for members whose maintenance was skipped.
        context.ceph().clearNoout(survey.image());
        var order = new TurnOrder(run.request(), survey, TurnOrder.unproven(run.members()));
        var left =
                run.members().stream()
                        .filter(one -> one.needs(Step.SETTLE))
                        .map(MemberRun::name)
                        .toList();
        var turn = order.next(left);
        var names = turn.members();
        context.journal()
                .show(draft -> {
                    draft.order(order.sorted(left));
                    left.forEach(name -> draft.member(name, one -> one.with(order.role(name))));
                });
        if (!context.passes(context.beforeTurn(gates, names), names, first)) {
            return false;
        }
        // Rereads the run's state: while the cluster was being read, the administrator may have
        // requested a pause or turned on the approval of each member.
        if (context.run().pauseRequested()) {
            return true;
        }
        var approvals = names.stream().map(RunBaseline::approved).collect(Collectors.toSet());
        if (context.run().request().askBeforeEach()
                && !approvals.stream().allMatch(run.baseline()::accepts)) {
            var reason =
                    new Remark(Tone.ACCENT, Phrase.of("rollingrun.hold.approval", Names.of(names)));
            return context.hold(
                    Hold.of(Hold.Kind.APPROVAL, names, first, reason, Choice.APPROVE, Choice.SKIP)
                            .with(List.of(), approvals));
        }
        var running = names.stream().flatMap(name -> survey.running(name).stream()).toList();
        if (!readiness.passes(Step.CHECK, names, running, () -> survey)) {
            return false;
        }
        calmSince = Optional.empty();
        return context.advance(draft -> {
            draft.turn(names);
            names.forEach(name -> draft.member(name, one -> one.running(survey.running(name))));
            if (turn.split()) {
                draft.note(
                        new Remark(
                                Tone.NEUTRAL,
                                PlanNotes.split(turn.domain()),
                                Phrase.of("rollingrun.note.split.first", Names.of(names))));
            }
        });
    }

    private boolean settle() {
        var members = context.run().needing(Step.SETTLE);
        var names = Names.ofMembers(members);
        if (members.stream().anyMatch(one -> one.state(Step.SETTLE).isPending())) {
            return context.advance(draft ->
                    names.forEach(name ->
                            draft.step(name, Step.SETTLE, state -> state.begun(context.now()))));
        }
        var gates = new GateRules(context.gates(), context.run().members()).settled(members);
        context.ceph().settled(gates, names);
        new HostServiceGate(context).recovered(gates, names);
        if (!gates.allPassed()) {
            calmSince = Optional.empty();
            readiness.close();
            return context.passes(gates, names, Step.SETTLE);
        }
        var now = context.now();
        var since = calmSince.orElse(now);
        calmSince = Optional.of(since);
        var limits = context.limits();
        if (now.isBefore(since.plus(limits.settle()))) {
            gates.add(
                    Gate.open(
                            Gate.Kind.SETTLED,
                            Phrase.of("rollingrun.gate.settling", limits.settle())));
            var began = context.run().waiting().map(Waiting::since).orElse(now);
            context.journal()
                    .show(draft -> draft.waiting(new Waiting(gates.list(), began, limits.gate())));
            return false;
        }
        var instances = members.stream().flatMap(one -> one.instances().stream()).toList();
        if (!readiness.passes(Step.SETTLE, names, instances, gates::survey)) {
            return false;
        }
        return context.advance(draft -> {
            names.forEach(name -> draft.step(name, Step.SETTLE, state -> state.done(now)));
            draft.turn(List.of());
        });
    }

    @Override
    public void close() {
        maintenance.close();
        readiness.close();
    }
}
