package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport.Verdict;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReadBackTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Phrase NOTHING = Phrase.verbatim("");
    private static final ResultFinding STOPPED =
            ResultFinding.differs(Phrase.verbatim("web is stopped."), Phrase.verbatim("Start it."));

    private final ServerClient server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")));
    private final FakeTimer timer = new FakeTimer();
    private final PlanRunner runner = timer.runner(server);
    private final AtomicInteger sent = new AtomicInteger();
    private final List<String> told = new ArrayList<>();
    private Map<Object, State> earlier = Map.of();
    private boolean cancelsAfterSending;

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aResultThatHoldsIsDoneAndSaysSo() {
        var result = run(plan(_ -> ResultFinding.holds()));

        assertThat(result.isDone()).isTrue();
        assertThat(verdict(result)).isEqualTo(Verdict.AS_PLANNED);
        assertThat(texts(result)).containsExactly("Done.", "The result is as planned. web runs.");
    }

    @Test
    void aHarmlessDifferenceIsOnlyNoted() {
        var result = run(plan(_ -> ResultFinding.noted(Phrase.verbatim("web is on m3."))));

        assertThat(result.isDone()).isTrue();
        assertThat(result.remarks().getFirst().tone()).isEqualTo(Tone.CAUTION);
        assertThat(texts(result).getFirst()).isEqualTo("Done. web is on m3.");
    }

    @Test
    void aDefiniteDifferenceIsNotDoneAtOnceAndKeepsTheUndo() {
        var result = run(plan(_ -> STOPPED));

        assertThat(result.isDone()).isFalse();
        assertThat(verdict(result)).isEqualTo(Verdict.DIFFERS);
        assertThat(texts(result))
                .containsExactly("1 result differs from the plan. web is stopped. Start it.");
        assertThat(result.followUp()).isPresent();
        assertThat(timer.now()).isZero();
    }

    @Test
    void anOpenFindingIsReadAgainUntilItHolds() {
        var result =
                run(
                        plan(now ->
                                now.sinceChange().toSeconds() < 2
                                        ? STOPPED.soFar()
                                        : ResultFinding.holds()));

        assertThat(verdict(result)).isEqualTo(Verdict.AS_PLANNED);
        assertThat(timer.now()).isBetween(Duration.ofSeconds(2), Duration.ofMillis(2400));
    }

    @Test
    void anOpenFindingIsFinalAtItsTimeout() {
        assertThat(verdict(run(plan(_ -> STOPPED.soFar())))).isEqualTo(Verdict.DIFFERS);
        assertThat(timer.now()).isBetween(Duration.ofSeconds(5), Duration.ofSeconds(6));
    }

    @Test
    void cancellingLeavesAnOpenFindingNotConfirmed() {
        cancelsAfterSending = true;

        assertThat(verdict(run(plan(_ -> STOPPED.soFar())))).isEqualTo(Verdict.NOT_CONFIRMED);
        assertThat(timer.now()).isZero();
    }

    @Test
    void aServerThatDoesNotAnswerConfirmsNothing() {
        var result =
                run(
                        plan(now ->
                                now.server().members().list().isEmpty()
                                        ? STOPPED
                                        : ResultFinding.holds()));

        assertThat(result.isDone()).isFalse();
        assertThat(verdict(result)).isEqualTo(Verdict.NOT_CONFIRMED);
    }

    @Test
    void aRetryRepeatsOnlyTheReadingWithTheFirstBaseline() {
        var answers = new AtomicInteger();
        var stated =
                new Postcondition() {
                    @Override
                    public Phrase expected() {
                        return NOTHING;
                    }

                    @Override
                    public Postcondition withBaseline(Reading before) {
                        var baseline = Phrase.verbatim("sent " + sent.get());
                        return new Check(_ ->
                                answers.getAndIncrement() == 0
                                        ? ResultFinding.notConfirmed(baseline, NOTHING)
                                        : ResultFinding.holds(baseline));
                    }

                    @Override
                    public ResultFinding check(Reading now) {
                        return STOPPED;
                    }
                };
        var plan = new Sample(List.of(step("a", new Send(sent, List.of(stated)))));
        var first = run(plan);
        earlier = first.states();

        var second = run(plan);

        assertThat(verdict(first)).isEqualTo(Verdict.NOT_CONFIRMED);
        assertThat(texts(second)).contains("The result is as planned. sent 0");
        assertThat(sent).hasValue(1);
    }

    @Test
    void aRetryAcceptsWhatTheUserChangedToMendAFailure() {
        var mended = new AtomicBoolean();
        var stated = new Check(_ -> mended.get() ? STOPPED : ResultFinding.holds());
        Task start =
                _ -> {
                    if (!mended.get()) {
                        throw new StepPlan.FailedException(Phrase.verbatim("A bad key."));
                    }
                };
        var plan =
                new Sample(
                        List.of(
                                step("create", new Send(sent, List.of(stated))),
                                step("start", start)));
        earlier = run(plan).states();
        mended.set(true);

        assertThat(run(plan).isDone()).isTrue();
        assertThat(sent).hasValue(1);
    }

    @Test
    void aRetryKeepsWhatASkippedStepHadFoundByItself() {
        var plan = new Sample(List.of(step("a", context -> context.readBack().found(STOPPED))));
        earlier = run(plan).states();

        assertThat(verdict(run(plan))).isEqualTo(Verdict.DIFFERS);
    }

    @Test
    void aTaskPassesTheContextToATaskThatItWraps() {
        cancelsAfterSending = true;
        Task wrapped =
                context -> {
                    sent.incrementAndGet();
                    assertThat(context.isStopped()).isTrue();
                    context.readBack().found(STOPPED);
                };
        var own = step("a", context -> wrapped.run(context.part(0, 1)));

        assertThat(run(new Sample(List.of(own))).findings()).containsExactly(STOPPED.inRow(own));
    }

    @Test
    void aPlanKeepsTheReadBackOfWhatItWraps() {
        var noted = ResultFinding.noted(Phrase.verbatim("web is on m3."));
        Task task = running -> running.readBack().found(noted);
        var wrapped = plan(_ -> STOPPED);
        var own =
                new PlannedChange() {
                    @Override
                    public PlanSheet sheet(Messages messages) {
                        return wrapped.sheet(messages);
                    }

                    @Override
                    public Outcome run(StepContext context, Progress progress) {
                        task.run(context);
                        return wrapped.run(context, progress);
                    }
                };

        var outcome = runner.run(own, Consent.NONE, new Attempt());

        assertThat(outcome.isDone()).isFalse();
        assertThat(outcome.remarks())
                .map(remark -> ENGLISH.text(remark.sentences()))
                .containsExactly(
                        "1 result differs from the plan. web is stopped. Start it.",
                        "web is on m3.");
    }

    @Test
    void aRecheckSendsNothingAndKeepsTheUndo() {
        var reads = new AtomicInteger();
        var plan = plan(_ -> reads.getAndIncrement() == 0 ? STOPPED : ResultFinding.holds());
        var first = run(plan);

        var second = run(new Recheck(plan, first));

        assertThat(Recheck.suits(first)).isTrue();
        assertThat(texts(second)).containsExactly("Done.", "The result is as planned. web runs.");
        assertThat(second.followUp()).isPresent();
        assertThat(sent).hasValue(1);
    }

    @Test
    void theHistoryTellsTheThreeOutcomesApart() {
        var unread =
                ResultFinding.notConfirmed(Phrase.verbatim("Unknown."), Phrase.verbatim("words"));

        var events =
                Stream.of(ResultFinding.holds(), STOPPED, unread)
                        .map(finding -> plan(_ -> finding))
                        .map(plan -> PlanEvents.of(plan, run(plan)).orElseThrow())
                        .map(event ->
                                String.join(
                                        "|",
                                        event.action(),
                                        ENGLISH.text(event.detail()),
                                        ENGLISH.text(event.error())));

        assertThat(events)
                .containsExactly(
                        "plan-confirmed||",
                        "plan-differs|web is stopped. Start it.|",
                        "plan-unconfirmed|Unknown.|words");
    }

    @Test
    void aLongWaitSaysWhatIsMissing() {
        run(plan(_ -> STOPPED.soFar()));

        assertThat(told)
                .containsSubsequence("Reading the result back", "Still checking: web is stopped.");
    }

    @Test
    void aHundredStepsShareOneRead() {
        var reads = new AtomicInteger();
        var check =
                new Check(now ->
                        now.shared(_ -> reads.incrementAndGet()) == 1
                                ? ResultFinding.holds()
                                : STOPPED);
        var steps =
                IntStream.range(0, 100)
                        .mapToObj(index -> step("s" + index, new Send(sent, List.of(check))))
                        .toList();

        assertThat(run(new Sample(steps)).isDone()).isTrue();
        assertThat(reads).hasValue(1);
    }

    @Test
    void theCompletedStepsOfAFailedPlanAreReadOnce() {
        var checks =
                List.<Postcondition>of(
                        new Check(_ -> STOPPED),
                        new Check(_ -> ResultFinding.differs(NOTHING, NOTHING).soFar()));
        Task failing =
                _ -> {
                    throw new StepPlan.FailedException(Phrase.verbatim("Failed."), NOTHING);
                };

        var result =
                run(new Sample(List.of(step("a", new Send(sent, checks)), step("b", failing))));

        assertThat(texts(result)).containsExactly("Failed.", "web is stopped. Start it.");
        assertThat(result.report()).isEmpty();
        assertThat(timer.now()).isZero();
    }

    @Test
    void aPlanThatStatesNothingKeepsItsOutcome() {
        var result = run(new Sample(List.of(step("a", _ -> sent.incrementAndGet()))));

        assertThat(result.isDone()).isTrue();
        assertThat(texts(result)).containsExactly("Done.");
    }

    private Outcome run(PlannedChange plan) {
        return runner.run(plan, Consent.NONE, new Attempt());
    }

    private static Verdict verdict(Outcome result) {
        return result.report().orElseThrow().verdict();
    }

    private static List<String> texts(Outcome result) {
        return result.remarks().stream().map(one -> ENGLISH.text(one.sentences())).toList();
    }

    private Sample plan(Function<Reading, ResultFinding> check) {
        return new Sample(List.of(step("a", new Send(sent, List.of(new Check(check))))));
    }

    private static StepPlan.Step step(String name, Task task) {
        return new StepPlan.Step(name, NOTHING, NOTHING, "", task);
    }

    private record Check(Function<Reading, ResultFinding> finding) implements Postcondition {
        @Override
        public Phrase expected() {
            return Phrase.verbatim("web runs.");
        }

        @Override
        public ResultFinding check(Reading now) {
            return finding.apply(now);
        }
    }

    private record Send(AtomicInteger sent, List<Postcondition> postconditions)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            sent.incrementAndGet();
        }
    }

    private record Sample(List<StepPlan.Step> steps) implements StepPlan {
        @Override
        public String key() {
            return "sample.";
        }

        @Override
        public List<Object> arguments() {
            return List.of();
        }

        @Override
        public Phrase text(String kind) {
            return Phrase.verbatim("Done.");
        }

        @Override
        public Optional<FollowUp> followUp() {
            return Optional.of(new FollowUp(FollowUp.UNDO, this));
        }
    }

    private final class Attempt implements PlannedChange.Progress {
        @Override
        public void tell(Phrase what, double share) {
            told.add(ENGLISH.text(what));
        }

        @Override
        public void tell(Object row, State state) {
            // The outcome holds the final states.
        }

        @Override
        public boolean isStopped() {
            return cancelsAfterSending && sent.get() > 0;
        }

        @Override
        public boolean isDone(Object row) {
            return State.DONE.equals(earlier.get(row));
        }
    }
}
