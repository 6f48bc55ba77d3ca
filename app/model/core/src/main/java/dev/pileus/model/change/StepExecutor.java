package dev.pileus.model.change;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.ReadBack;
import dev.pileus.model.change.readback.ServerChange;
import dev.pileus.model.change.readback.UnknownResultException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the steps of a plan and collects their failures. An executor is used for one run only.
final class StepExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(StepExecutor.class);

    private final StepPlan plan;
    private final ServerApi server;
    private final Progress progress;
    private final Function<StepPlan.Step, Task> tasks;
    private final Map<Object, State> states = new ConcurrentHashMap<>();
    private final ReadBack readBack;
    private final ForcedStops forcedStops;
    private final IdentityHashMap<StepPlan.Step, List<Postcondition>> expected =
            new IdentityHashMap<>();
    private final List<Remark> failures = new CopyOnWriteArrayList<>();

    StepExecutor(
            StepPlan plan,
            StepContext context,
            Progress progress,
            Function<StepPlan.Step, Task> tasks) {
        this.tasks = tasks;
        this.plan = plan;
        this.server = context.server();
        this.readBack = context.readBack();
        this.forcedStops = context.forcedStops();
        this.progress = progress;
    }

    /// How one attempt at a step has ended.
    private sealed interface StepResult {
        record Done() implements StepResult {}

        record Failed(RuntimeException cause, Phrase headline, Phrase words)
                implements StepResult {}

        /// The server may have made the change.
        record Unknown(RuntimeException cause, Phrase words) implements StepResult {}
    }

    Outcome run() {
        var steps = plan.steps();
        expected.putAll(
                readBack.withBaselines(
                        steps.stream().filter(step -> !progress.isDone(step)).toList(),
                        step -> Expecting.of(step.task())));
        if (plan.atOnce() > 1) {
            runTogether(steps);
        } else {
            runInOrder(steps);
        }
        boolean done = failures.isEmpty();
        if (!done) {
            plan.leftBehind(done(steps)).ifPresent(failures::add);
        }
        var remarks = done ? List.of(plan.result()) : List.copyOf(failures);
        return new Outcome(
                done,
                remarks,
                Map.copyOf(states),
                done ? plan.followUp() : plan.followUp(done(steps)));
    }

    private void runInOrder(List<StepPlan.Step> steps) {
        for (int index = 0; index < steps.size(); index++) {
            var step = steps.get(index);
            run(step, share(step, index, steps.size()));
            boolean failed = !State.DONE.equals(states.get(step));
            if ((!failures.isEmpty() && progress.isStopped())
                    || (failed && !plan.goesOnAfterFailure(step))) {
                break;
            }
        }
    }

    private void runTogether(List<StepPlan.Step> steps) {
        var begun = new AtomicInteger();
        var left =
                steps.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        plan.atOnce(),
                                        step -> {
                                            if (progress.isStopped()) {
                                                return Optional.of(step);
                                            }
                                            int index = begun.getAndIncrement();
                                            run(step, share(step, index, steps.size()));
                                            return Optional.<StepPlan.Step>empty();
                                        }))
                        .flatMap(Optional::stream)
                        .toList();
        left.stream()
                .findFirst()
                .ifPresent(step ->
                        failures.add(
                                new Remark(
                                        Tone.DANGER,
                                        plan.failure(step),
                                        Phrase.of("plan.stopped"))));
    }

    private DoubleConsumer share(StepPlan.Step step, int index, int count) {
        var said = Phrase.of("plan.step", index + 1, count, step.subject(), step.action());
        return part -> {
            if (progress.isStopped()) {
                throw new StepPlan.FailedException(Phrase.of("plan.stopped"));
            }
            progress.tell(said, (index + part) / count);
        };
    }

    private void run(StepPlan.Step step, DoubleConsumer share) {
        if (progress.isDone(step)) {
            readBack.skipped(step, Expecting.of(step.task()));
            tell(step, State.DONE);
            return;
        }
        tell(step, new State(Phrase.of("plan.stage.running"), Tone.OK));
        switch (attempt(step, share)) {
            case StepResult.Done _ -> tell(step, State.DONE);
            case StepResult.Failed(var cause, var headline, var words) ->
                    report(step, cause, "plan.stage.failed", headline, words);
            case StepResult.Unknown(var cause, var words) -> {
                var headline = Phrase.of("plan.unanswered", step.subject(), step.action());
                report(step, cause, "plan.stage.unanswered", headline, words);
            }
        }
    }

    private StepResult attempt(StepPlan.Step step, DoubleConsumer share) {
        try {
            share.accept(0);
            var attempt = readBack.attempt(step);
            tasks.apply(step)
                    .run(new StepContext(server, progress::isStopped, share, attempt, forcedStops));
            attempt.expect(expected.getOrDefault(step, List.of()));
            return new StepResult.Done();
        } catch (ClientException | UncheckedIOException refusal) {
            return failed(step, refusal, Optional.empty(), ErrorTexts.of(refusal));
        } catch (StepPlan.FailedException failure) {
            return failed(step, failure, failure.result(), failure.words());
        } catch (UnknownResultException open) {
            var words = List.of(open.finding(), ErrorTexts.of(open.failure()));
            return new StepResult.Unknown(open.failure(), new Phrase.Joined(" ", words));
        } catch (RuntimeException unexpected) {
            if (!plan.goesOnAfterFailure(step)) {
                throw unexpected;
            }
            return failed(step, unexpected, Optional.empty(), ErrorTexts.of(unexpected));
        }
    }

    private Set<StepPlan.Step> done(List<StepPlan.Step> steps) {
        return steps.stream()
                .filter(step -> State.DONE.equals(states.get(step)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private StepResult failed(
            StepPlan.Step step, RuntimeException cause, Optional<Phrase> result, Phrase words) {
        if (result.isEmpty()
                && step.task() instanceof ServerChange
                && OperationWatch.mayHaveTakenEffect(cause)) {
            return new StepResult.Unknown(cause, words);
        }
        return new StepResult.Failed(cause, result.orElse(plan.failure(step)), words);
    }

    private void report(
            StepPlan.Step step,
            RuntimeException cause,
            String stage,
            Phrase headline,
            Phrase words) {
        LOG.warn("{}: {} failed", plan.key(), step.subject(), cause);
        progress.failed(cause);
        tell(step, new State(Phrase.of(stage), Tone.DANGER));
        failures.add(new Remark(Tone.DANGER, headline, words));
    }

    private void tell(StepPlan.Step step, State state) {
        states.put(step, state);
        progress.tell(step, state);
    }
}
