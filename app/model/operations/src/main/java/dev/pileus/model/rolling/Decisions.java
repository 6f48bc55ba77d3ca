package dev.pileus.model.rolling;

import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.RequestCheck;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.rolling.state.RunDraft;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Applies the administrator's decisions to the state of a rolling maintenance. [RunMachine] then
/// acts on that state.
final class Decisions {
    private Decisions() {}

    /// Returns the state in which a saved run resumes. A pause that needs the administrator's
    /// answer is kept.
    static RunState resumed(RunState saved) {
        return saved.edit(
                saved.hold().filter(hold -> !hold.isWatching()).isPresent()
                        ? RunDraft::notWaiting
                        : RunDraft::proceed);
    }

    /// Applies the administrator's answer to a paused run; returns false if the run is not paused
    /// on that question any more.
    static boolean answer(RunContext context, Hold seen, Choice choice) {
        var run = context.run();
        if (run.hold().filter(seen::asksTheSame).isEmpty()) {
            return false;
        }
        var accepted = new HashSet<>(seen.accepts());
        if (choice == Choice.APPROVE && accepted.remove(RunContext.MARKER)) {
            context.claimMarker(context.production() || accepted.contains(RunBaseline.PRODUCTION));
        }
        var now = context.now();
        var step = seen.step();
        var confirmed = Phrase.of("rollingrun.step.confirmed");
        return context.advance(draft -> {
            switch (choice) {
                case RESUME -> {
                    if (seen.kind() == Hold.Kind.REQUESTED) {
                        draft.pauseRequested(false);
                    }
                }
                case APPROVE -> draft.accept(accepted);
                case CONFIRM ->
                        seen.members()
                                .forEach(name ->
                                        draft.step(
                                                name,
                                                step,
                                                state ->
                                                        state.end(
                                                                StepState.Status.DONE,
                                                                now,
                                                                confirmed)));
                case RETRY -> {
                    seen.members().forEach(name -> draft.step(name, step, StepState::again));
                    if (run.phase() == Phase.ONE_VERSION) {
                        draft.phase(Phase.UPDATE);
                    }
                }
                case SKIP ->
                        seen.members()
                                .forEach(name ->
                                        skip(draft, run.member(name).orElseThrow(), step, now));
            }
        });
    }

    private static void skip(RunDraft draft, MemberRun member, Step step, Instant now) {
        var steps = skipped(member, step);
        var why = Phrase.of("rollingrun.step.skipped");
        steps.stream()
                .filter(member::needs)
                .forEach(one ->
                        draft.step(
                                member.name(),
                                one,
                                state -> state.end(StepState.Status.SKIPPED, now, why)));
        draft.note(Remark.caution("rollingrun.note.skipped", Names.of(step), member.name()));
        if (step != Step.EVACUATE && steps.contains(Step.RESTORE)) {
            draft.accept(
                    Set.of(
                            RunBaseline.away(member.name()),
                            RunBaseline.outOfService(member.name())));
        }
    }

    /// Returns the steps that are skipped together with the given step. The restore is among them
    /// if the host may still go down, so that no instances move back to it.
    private static List<Step> skipped(MemberRun member, Step step) {
        var state = member.state(step);
        boolean untouched = state.isPending() && state.attempt() == 1;
        return switch (step) {
            case EVACUATE ->
                    untouched
                            ? List.of(step, Step.REBOOT, Step.COMMAND, Step.RESTORE, Step.SETTLE)
                            : List.of(step, Step.REBOOT, Step.COMMAND);
            case REBOOT ->
                    member.boot().isPresent()
                            ? List.of(step, Step.RESTORE, Step.SETTLE)
                            : List.of(step);
            case COMMAND -> {
                if (member.step(Step.EVACUATE).isEmpty()) {
                    yield untouched ? List.of(step, Step.SETTLE) : List.of(step);
                }
                // A host with half-installed packages may not boot.
                if (state.isRunning()) {
                    yield List.of(step, Step.REBOOT, Step.RESTORE, Step.SETTLE);
                }
                yield untouched ? List.of(step) : List.of(step, Step.REBOOT);
            }
            case RESTORE -> List.of(step, Step.SETTLE);
            case CHECK, BACKUP, DOWNLOAD, UPDATE, SETTLE -> List.of(step);
        };
    }

    /// Replaces the host access and the commands of a paused run; returns false if the run is not
    /// paused.
    static boolean amend(RunContext context, HostAccess access, HostCommands commands) {
        var run = context.run();
        if (run.hold().isEmpty()) {
            return false;
        }
        var before = run.request();
        var after = before.with(access).with(commands);
        var obstacles = RequestCheck.obstacles(after, run.members());
        if (!obstacles.isEmpty()) {
            throw new RefusedException(obstacles);
        }
        var lost = run.members().stream().filter(one -> losesEvidence(before, after, one)).toList();
        if (!before.phases().equals(after.phases())
                || !before.turnSteps().equals(after.turnSteps())
                || !lost.isEmpty()) {
            throw new RefusedException(
                    lost.isEmpty()
                            ? Phrase.of("rollingrun.refused.phases")
                            : Phrase.of(
                                    "rollingrun.refused.underway",
                                    Names.of(Names.ofMembers(lost))));
        }
        context.journal()
                .save(draft -> draft.request(request -> request.with(access).with(commands)));
        return true;
    }

    /// Returns whether an amended request changes the host of a step in progress, or the boot id
    /// command during a reboot. A different boot id would be mistaken for a reboot, and another
    /// host has no record of the running command.
    private static boolean losesEvidence(
            RollingRequest before, RollingRequest after, MemberRun member) {
        boolean moves =
                !RequestCheck.place(before, member).equals(RequestCheck.place(after, member));
        if (member.boot().isPresent() && member.needs(Step.REBOOT)) {
            return moves || !before.commands().bootId().equals(after.commands().bootId());
        }
        return moves && member.steps().values().stream().anyMatch(StepState::isRunning);
    }
}
