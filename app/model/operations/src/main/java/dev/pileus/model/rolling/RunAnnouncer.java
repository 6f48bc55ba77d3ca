package dev.pileus.model.rolling;

import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.history.WorkEntries;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes a run's progress in the cluster, for the views of all consoles, and reports its steps
/// to the history. A cluster that cannot be written does not hold the run up. Not thread-safe.
final class RunAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(RunAnnouncer.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    /// The steps whose success no lifecycle event reports.
    private static final Set<Step> ON_HOSTS =
            Set.of(Step.BACKUP, Step.UPDATE, Step.REBOOT, Step.COMMAND);

    private final RunContext context;
    private List<MemberRun> reported = List.of();
    private @Nullable RunProgress progress;
    private Instant due = Instant.MIN;

    RunAnnouncer(RunContext context) {
        this.context = context;
    }

    /// Announces what has changed since the previous call; blocks. Call it before each step.
    void announce() {
        announce(context.run().hold().isPresent());
    }

    /// Announces the run as paused, since this console stops executing it.
    void leave() {
        announce(true);
        // Closing interrupts a write, which may fail or collide with this one. No retry follows.
        if (progress != null && !due.equals(Instant.MAX) && !context.run().hasEnded()) {
            publish(context.run().id(), progress);
        }
    }

    private void announce(boolean paused) {
        var run = context.run();
        reportSteps(run.members());
        if (run.hasEnded()) {
            return;
        }
        var current = progress(run, paused);
        if (progress == null || !progress.isSameAs(current)) {
            progress = current;
            due = Instant.MIN;
            WorkEntries.event(current)
                    .map(event ->
                            run.hold()
                                    .map(hold -> event.withDetail(hold.reason().headline()))
                                    .orElse(event))
                    .ifPresent(context.cluster()::report);
        }
        if (!context.now().isBefore(due)) {
            publish(run.id(), progress);
        }
    }

    private void publish(String run, RunProgress current) {
        try {
            due =
                    context.cluster().publish(run, current, context.production())
                            ? Instant.MAX
                            : context.now().plus(RETRY);
        } catch (RefusedException failed) {
            LOG.debug("The progress was not published: {}", failed.getMessage());
            due = context.now().plus(RETRY);
        }
    }

    private RunProgress progress(RunState run, boolean paused) {
        var stage = stage(run);
        var limits = context.limits();
        var limit =
                stage == Stage.REBOOT
                        ? limits.reboot()
                        : limits.command().plus(limits.gate()).plus(limits.settle());
        var turn =
                Names.ofMembers(
                        run.inTurn().stream().filter(one -> one.needs(Step.SETTLE)).toList());
        var done =
                run.members().stream()
                        .filter(member -> !member.needs(Step.SETTLE))
                        .map(MemberRun::name)
                        .toList();
        var waiting = new ArrayList<>(Names.ofMembers(run.members()));
        waiting.removeAll(Set.copyOf(done));
        waiting.removeAll(turn);
        var now = context.now();
        return new RunProgress(
                progress == null ? context.holder().get() : progress.holder(),
                stage,
                turn,
                done,
                waiting,
                run.completed() + turn.size(),
                run.members().size(),
                paused,
                now,
                now.plus(limit));
    }

    private static Stage stage(RunState run) {
        return switch (run.phase()) {
            case CHECK -> Stage.CHECK;
            case BACKUP -> Stage.BACKUP;
            case DOWNLOAD -> Stage.DOWNLOAD;
            case UPDATE, ONE_VERSION -> Stage.UPDATE;
            case TURNS ->
                    run.step().map(step -> Stage.valueOf(step.name())).orElse(Stage.NEXT_TURN);
        };
    }

    /// Reports the steps that have ended, with one event for all members that share the result.
    private void reportSteps(List<MemberRun> members) {
        var before = reported.stream().collect(Collectors.toMap(MemberRun::name, one -> one));
        reported = members;
        for (var step : Step.values()) {
            for (var status :
                    List.of(
                            StepState.Status.DONE,
                            StepState.Status.SKIPPED,
                            StepState.Status.FAILED)) {
                var names =
                        members.stream()
                                .filter(one ->
                                        one.is(step, status)
                                                && !before.getOrDefault(one.name(), one)
                                                        .is(step, status))
                                .map(MemberRun::name)
                                .toList();
                if (!names.isEmpty()
                        && (status != StepState.Status.DONE || ON_HOSTS.contains(step))) {
                    report(step, status, names);
                }
            }
        }
    }

    private void report(Step step, StepState.Status status, List<String> members) {
        var tone =
                switch (status) {
                    case DONE -> Tone.OK;
                    case FAILED -> Tone.DANGER;
                    default -> Tone.CAUTION;
                };
        var title =
                Phrase.of("ownwork.event.step." + status.name(), Names.of(step), Names.of(members));
        context.cluster().report(WorkEvent.of("run-step", tone, title).about(members));
    }
}
