package dev.pileus.model.rolling;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Reboots the members of the current turn, and waits until each reboot is proven and the member
/// responds again.
final class Reboots {
    /// The lowest exit code that means a signal or a broken connection. A shutdown causes these, so
    /// they do not count as a failed reboot command.
    private static final int SIGNALLED = 128;

    private final RunContext context;
    private final RebootProof proof;

    Reboots(RunContext context) {
        this.context = context;
        proof = new RebootProof(context);
    }

    boolean advance() {
        var open = context.run().needing(Step.REBOOT);
        var running = open.stream().filter(one -> one.state(Step.REBOOT).isRunning()).toList();
        if (!running.isEmpty()) {
            return follow(running);
        }
        var failed =
                open.stream().filter(one -> one.is(Step.REBOOT, StepState.Status.FAILED)).toList();
        return failed.isEmpty()
                ? begin(open)
                : context.hold(
                        HostSteps.failure(Step.REBOOT, failed, List.of(Choice.RETRY, Choice.SKIP)));
    }

    private boolean begin(List<MemberRun> members) {
        var names = Names.ofMembers(members);
        var check = new HostCheck(context);
        if (!context.passes(context.beforeAction(members), names, Step.REBOOT)
                || !check.passes(members, Step.REBOOT)) {
            return false;
        }
        var request = context.run().request();
        var replies =
                RunContext.<MemberRun, HostReply>forEach(
                        members,
                        one ->
                                request.isByHand(one.name())
                                        ? new HostReply.Succeeded("")
                                        : context.jobs().bootId(request, one));
        var troubles = HostCheck.troubles(replies, _ -> false);
        if (!troubles.isEmpty()) {
            return check.hold(troubles, Step.REBOOT, true);
        }
        var boots = new LinkedHashMap<MemberRun, MemberRun.Boot>();
        for (var entry : replies.entrySet()) {
            var member = entry.getKey();
            var id = entry.getValue() instanceof HostReply.Succeeded(var text) ? text : "";
            if (member.boot().filter(earlier -> !earlier.id().equals(id)).isPresent()) {
                // Sends no second reboot: the changed boot id shows that an earlier one took
                // effect.
                return context.advance(draft ->
                        draft.step(
                                member.name(),
                                Step.REBOOT,
                                state -> state.begun(context.now()).acknowledge()));
            }
            var daemon = context.cluster().probe(member.name(), member.url()).daemon();
            boots.put(member, member.boot().orElse(new MemberRun.Boot(context.now(), id, daemon)));
        }
        return context.passes(context.beforeAction(members), names, Step.REBOOT) && order(boots);
    }

    private boolean order(Map<MemberRun, MemberRun.Boot> boots) {
        context.advance(draft ->
                boots.forEach((member, boot) ->
                        draft.member(
                                member.name(),
                                one ->
                                        one.with(boot)
                                                .with(
                                                        Step.REBOOT,
                                                        state -> state.begun(context.now())))));
        var states = HostSteps.send(context, Step.REBOOT, List.copyOf(boots.keySet()));
        context.advance(draft ->
                states.forEach((member, state) -> {
                    if (!(state instanceof HostJobs.JobState.Unreachable
                            || state instanceof HostJobs.JobState.Absent)) {
                        draft.step(member.name(), Step.REBOOT, StepState::acknowledge);
                    }
                }));
        return false;
    }

    private boolean follow(List<MemberRun> members) {
        var findings = RunContext.forEach(members, proof::look);
        var byState = new EnumMap<RebootProof.State, List<MemberRun>>(RebootProof.State.class);
        var gates = new ArrayList<Gate>();
        for (var entry : findings.entrySet()) {
            var change = change(entry.getKey(), entry.getValue());
            if (change.isPresent()) {
                return context.advance(
                        draft -> draft.step(entry.getKey().name(), Step.REBOOT, change.get()));
            }
            byState.computeIfAbsent(entry.getValue().state(), _ -> new ArrayList<>())
                    .add(entry.getKey());
            gates.add(Gate.open(Gate.Kind.REBOOTED, entry.getValue().text()));
        }
        var request = context.run().request();
        var same = byState.getOrDefault(RebootProof.State.SAME_BOOT, List.of());
        var byHand = same.stream().filter(one -> request.isByHand(one.name())).toList();
        var restarted = byState.getOrDefault(RebootProof.State.RESTARTED, List.of());
        if (!restarted.isEmpty()) {
            var names = Names.ofMembers(restarted);
            var reason =
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("rollingrun.manual.unproven", Names.of(names)),
                            Phrase.of("rollingrun.manual.unproven.detail"));
            return manual(
                    Hold.of(
                            Hold.Kind.MANUAL,
                            names,
                            Step.REBOOT,
                            reason,
                            Choice.CONFIRM,
                            Choice.SKIP));
        }
        if (!byHand.isEmpty()) {
            return manual(instruction(byHand));
        }
        var away = byState.getOrDefault(RebootProof.State.AWAY, List.of());
        return context.await(gates, context.limits().reboot(), () -> overdue(away, same, gates));
    }

    private Optional<UnaryOperator<StepState>> change(
            MemberRun member, RebootProof.Finding finding) {
        var run = context.run();
        if (finding.state() == RebootProof.State.BACK) {
            return Optional.of(
                    state -> state.end(StepState.Status.DONE, context.now(), finding.text()));
        }
        if (finding.state() != RebootProof.State.SAME_BOOT
                || run.request().isByHand(member.name())) {
            return Optional.empty();
        }
        return switch (context.jobs().poll(new HostJobs.HostJob(run, member, Step.REBOOT))) {
            case HostJobs.JobState.Absent() when !member.state(Step.REBOOT).acknowledged() ->
                    Optional.of(StepState::withdrawn);
            case HostJobs.JobState.Ended(var code, var output) when code > 0 && code < SIGNALLED ->
                    Optional.of(state ->
                            state.end(
                                    StepState.Status.FAILED,
                                    context.now(),
                                    Phrase.of("rollingrun.host.exit", code, output)));
            default -> Optional.empty();
        };
    }

    /// Returns the pause that asks for a manual reboot, or warns against it if a precondition is
    /// unmet. Evaluated on every poll, since the administrator may act hours later.
    private Hold instruction(List<MemberRun> members) {
        var names = Names.ofMembers(members);
        var gates = context.beforeAction(members);
        if (gates.allPassed()) {
            var reason =
                    new Remark(
                            Tone.ACCENT,
                            Phrase.of("rollingrun.manual.reboot", Names.of(names)),
                            Phrase.of("rollingrun.manual.reboot.detail"));
            return Hold.of(Hold.Kind.MANUAL, names, Step.REBOOT, reason, Choice.SKIP)
                    .showing(HostSteps.commands(context.run(), members, Step.REBOOT));
        }
        var closed = gates.hold(names, Step.REBOOT, true);
        var choices =
                closed.choices().stream()
                        .filter(choice -> choice != Choice.RESUME)
                        .toArray(Choice[]::new);
        var reason = Remark.danger("rollingrun.manual.notNow", Names.of(names));
        return Hold.of(Hold.Kind.MANUAL, names, Step.REBOOT, reason, choices)
                .with(closed.remarks(), closed.accepts());
    }

    /// Pauses for a manual step and restarts the reboot timeout, so that the time spent waiting for
    /// the administrator does not count against the member's return.
    private boolean manual(Hold hold) {
        context.hold(hold);
        context.journal().show(RunDraft::notWaiting);
        return false;
    }

    private Hold overdue(List<MemberRun> away, List<MemberRun> same, List<Gate> gates) {
        var names = Names.ofMembers(away.isEmpty() ? same : away);
        var key = away.isEmpty() ? "rollingrun.hold.notRebooted" : "rollingrun.hold.notBack";
        var reason =
                new Remark(
                        Tone.DANGER,
                        Phrase.of(key, Names.of(names), context.limits().reboot()),
                        Phrase.of(
                                away.isEmpty()
                                        ? "rollingrun.hold.notRebooted.detail"
                                        : "rollingrun.hold.notBack.detail"));
        var choices =
                away.isEmpty()
                        ? new Choice[] {Choice.RETRY, Choice.SKIP}
                        : new Choice[] {Choice.SKIP};
        return Hold.of(Hold.Kind.OVERDUE, names, Step.REBOOT, reason, choices)
                .with(
                        gates.stream().map(gate -> new Remark(Tone.NEUTRAL, gate.text())).toList(),
                        Set.of());
    }
}
