package dev.pileus.model.rolling;

import dev.pileus.model.rolling.plan.Gates;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Runs the backup, the download, the update or the administrator's command on hosts, and follows
/// it to its end.
final class HostSteps {
    private final RunContext context;

    /// The time since which a host with a running command has been unreachable.
    private Optional<Instant> unreachableSince = Optional.empty();

    HostSteps(RunContext context) {
        this.context = context;
    }

    /// Starts a step's command on the hosts, or polls it if it has begun; returns whether the run
    /// has made progress.
    ///
    /// @param gates the preconditions, evaluated again immediately before the command is sent
    boolean advance(Step step, Supplier<Gates> gates) {
        var open = context.run().needing(step);
        if (open.stream().anyMatch(one -> !one.state(step).isPending())) {
            return follow(step, open);
        }
        var names = Names.ofMembers(open);
        return context.passes(gates.get(), names, step)
                && new HostCheck(context).passes(open, step)
                && context.passes(gates.get(), names, step)
                && begin(step, open);
    }

    /// Starts or polls a step without checking the preconditions, because it has begun on some
    /// hosts and must follow on the others.
    boolean advanceUngated(Step step) {
        var open = context.run().needing(step);
        var pending = open.stream().filter(one -> one.state(step).isPending()).toList();
        if (pending.isEmpty()) {
            return follow(step, open);
        }
        return new HostCheck(context).passes(pending, step) && begin(step, pending);
    }

    private boolean begin(Step step, List<MemberRun> members) {
        var refusals = context.cluster().refusals(context.production());
        if (!refusals.isEmpty()) {
            return context.hold(context.marksHold(refusals));
        }
        context.advance(draft ->
                members.forEach(
                        one -> draft.step(one.name(), step, state -> state.begun(context.now()))));
        unreachableSince = Optional.empty();
        var states = send(context, step, members);
        return record(step, states) || states.isEmpty();
    }

    /// Starts the command on the hosts that are not handled by hand. The caller must have saved the
    /// step as running first.
    static Map<MemberRun, HostJobs.JobState> send(
            RunContext context, Step step, List<MemberRun> members) {
        var run = context.run();
        return context.cluster()
                .guarded(
                        context.production(),
                        () ->
                                RunContext.forEach(
                                        reached(run, members),
                                        one ->
                                                context.jobs()
                                                        .start(
                                                                new HostJobs.HostJob(
                                                                        run, one, step))));
    }

    private static List<MemberRun> reached(RunState run, List<MemberRun> members) {
        return members.stream().filter(one -> !run.request().isByHand(one.name())).toList();
    }

    private boolean follow(Step step, List<MemberRun> open) {
        var run = context.run();
        var failed = open.stream().filter(one -> one.is(step, StepState.Status.FAILED)).toList();
        if (!failed.isEmpty()) {
            return context.hold(failure(step, failed, choices(step)));
        }
        var running = open.stream().filter(one -> one.state(step).isRunning()).toList();
        var states =
                RunContext.forEach(
                        reached(run, running),
                        one -> context.jobs().poll(new HostJobs.HostJob(run, one, step)));
        if (record(step, states)) {
            return true;
        }
        var byHand = running.stream().filter(one -> run.request().isByHand(one.name())).toList();
        return byHand.isEmpty() ? await(step, states) : context.hold(manual(step, byHand));
    }

    /// Returns the administrator's choices for a step. An update cannot be skipped, since the other
    /// members would wait for it for ever.
    private static List<Choice> choices(Step step) {
        return step == Step.UPDATE
                ? List.of(Choice.RETRY, Choice.CONFIRM)
                : List.of(Choice.RETRY, Choice.CONFIRM, Choice.SKIP);
    }

    static Hold failure(Step step, List<MemberRun> failed, List<Choice> choices) {
        var remarks =
                failed.stream()
                        .map(one ->
                                new Remark(
                                        Tone.DANGER,
                                        Phrase.of(
                                                "rollingrun.hold.failed",
                                                Names.of(step),
                                                one.name()),
                                        one.state(step).note()))
                        .toList();
        return new Hold(
                Hold.Kind.FAILED,
                Names.ofMembers(failed),
                step,
                remarks,
                Map.of(),
                choices,
                Set.of());
    }

    private Hold manual(Step step, List<MemberRun> members) {
        var names = Names.ofMembers(members);
        var reason =
                new Remark(
                        Tone.ACCENT,
                        Phrase.of("rollingrun.manual." + step.name(), Names.of(names)),
                        Phrase.of("rollingrun.manual.confirm"));
        var choices =
                choices(step).stream()
                        .filter(choice -> choice != Choice.RETRY)
                        .toArray(Choice[]::new);
        return Hold.of(Hold.Kind.MANUAL, names, step, reason, choices)
                .showing(commands(context.run(), members, step));
    }

    static Map<String, String> commands(RunState run, List<MemberRun> members, Step step) {
        var template = run.request().template(step);
        var shown =
                step == Step.BACKUP
                        ? "(umask 077; " + template + " > database-" + run.id() + ".sql)"
                        : template;
        return members.stream()
                .collect(Collectors.toMap(MemberRun::name, member -> member.host().command(shown)));
    }

    /// Saves the command states that the hosts have reported, and returns whether any has changed.
    private boolean record(Step step, Map<MemberRun, HostJobs.JobState> states) {
        var changes = new ArrayList<Consumer<RunDraft>>();
        states.forEach((member, state) -> change(step, member, state).ifPresent(changes::add));
        return !changes.isEmpty()
                && context.advance(draft -> changes.forEach(change -> change.accept(draft)));
    }

    private Optional<Consumer<RunDraft>> change(
            Step step, MemberRun member, HostJobs.JobState state) {
        var name = member.name();
        boolean acknowledged = member.state(step).acknowledged();
        return switch (state) {
            case HostJobs.JobState.Unreachable _ -> Optional.empty();
            case HostJobs.JobState.Running() ->
                    acknowledged
                            ? Optional.empty()
                            : Optional.of(draft -> draft.step(name, step, StepState::acknowledge));
            case HostJobs.JobState.Absent() ->
                    Optional.of(draft ->
                            draft.step(
                                    name,
                                    step,
                                    acknowledged
                                            ? failing(Phrase.of("rollingrun.host.lost"))
                                            : StepState::withdrawn));
            case HostJobs.JobState.Ended(var code, var output) when code != 0 ->
                    Optional.of(draft ->
                            draft.step(
                                    name,
                                    step,
                                    failing(Phrase.of("rollingrun.host.exit", code, output))));
            case HostJobs.JobState.Ended(_, var output) ->
                    Optional.of(draft -> {
                        draft.step(
                                name,
                                step,
                                old ->
                                        old.end(
                                                StepState.Status.DONE,
                                                context.now(),
                                                Phrase.verbatim(output)));
                        if (step == Step.BACKUP) {
                            var file = ShellJobs.backupFile(context.run(), member);
                            draft.note(
                                    new Remark(
                                            Tone.OK,
                                            Phrase.of("rollingrun.backup.host", name, file)));
                        }
                    });
        };
    }

    private UnaryOperator<StepState> failing(Phrase why) {
        return state -> state.end(StepState.Status.FAILED, context.now(), why);
    }

    private boolean await(Step step, Map<MemberRun, HostJobs.JobState> states) {
        var gates = new ArrayList<Gate>();
        var lost = new ArrayList<String>();
        var running = new ArrayList<String>();
        states.forEach((member, state) -> {
            if (state instanceof HostJobs.JobState.Unreachable(var why)) {
                lost.add(member.name());
                gates.add(
                        Gate.unknown(
                                Gate.Kind.COMMAND,
                                Phrase.of("rollingrun.labelled", member.name(), why)));
            } else {
                running.add(member.name());
            }
        });
        if (!running.isEmpty()) {
            gates.add(
                    Gate.open(
                            Gate.Kind.COMMAND,
                            Phrase.of(
                                    "rollingrun.gate.running", Names.of(step), Names.of(running))));
        }
        unreachableSince =
                lost.isEmpty()
                        ? Optional.empty()
                        : unreachableSince.or(() -> Optional.of(context.now()));
        boolean gone =
                unreachableSince
                        .filter(since ->
                                !context.now().isBefore(since.plus(context.limits().gate())))
                        .isPresent();
        var names = lost.isEmpty() ? running : lost;
        var reason =
                new Remark(
                        Tone.DANGER,
                        Phrase.of(
                                lost.isEmpty() ? "rollingrun.hold.slow" : "rollingrun.hold.unknown",
                                Names.of(step),
                                Names.of(names)),
                        lost.isEmpty()
                                ? Phrase.of("rollingrun.hold.slow.detail")
                                : gates.getFirst().text());
        // Sorts the answers offered to the administrator so that `RETRY` is not the first: the
        // command may still be running.
        var choices = choices(step).stream().sorted().toArray(Choice[]::new);
        return context.await(
                gates,
                gone ? Duration.ZERO : context.limits().command(),
                () -> Hold.of(Hold.Kind.OVERDUE, names, step, reason, choices));
    }
}
