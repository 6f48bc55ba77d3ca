package dev.pileus.model.planfile;

import static dev.pileus.model.planfile.SamplePlans.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerCalls.Permission;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Sequel;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.planfile.RequestSamples.Sample;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/// Shows for every kind of request that it passes the guards, and reaches plan files and history.
class RequestWalkTest {
    @TempDir static Path folder;

    private static List<Sample> samples = List.of();

    @BeforeAll
    static void createSamples() throws IOException {
        samples = RequestSamples.all(folder);
    }

    @Test
    void everyRequestIsRegisteredAndHasASample() throws Exception {
        var kinds = RequestMapping.cases(PlanRequest.class).map(Class::getName).toList();
        var written =
                classes().stream()
                        .filter(PlanRequest.class::isAssignableFrom)
                        .filter(one -> !one.isInterface() && one != Sequel.class)
                        .map(Class::getName);

        assertThat(written).containsExactlyInAnyOrderElementsOf(kinds);
        assertThat(samples).map(sample -> sample.request().getClass().getName()).containsAll(kinds);
    }

    @TestFactory
    Stream<DynamicTest> aHeldMemberRefusesWhatOccupiesIt() {
        return forEach(sample ->
                assertThat(refusingMembers(sample.request(), sample))
                        .containsExactlyInAnyOrderElementsOf(sample.heldMembers()));
    }

    @TestFactory
    Stream<DynamicTest> theHeadlineBeginsWithTheWorstHarmAndIsNeverGreenThen() {
        return forEach(sample -> {
            assertHeadline(sample, Language.ENGLISH);
            assertHeadline(sample, Language.JAPANESE);
        });
    }

    private static void assertHeadline(Sample sample, Language language) {
        var messages = new Messages(language, SamplePlans.CLOCK);
        var harm = sample.harm();
        var briefing = Briefings.of(plan(sample), sample.facts().image());
        var headline = messages.text(briefing.headline());

        assertThat(Harm.namedBy(headline, language))
                .as(sample.name() + ": " + headline)
                .isEqualTo(harm);
        assertThat(briefing.lines())
                .map(line -> messages.text(line.remark().sentences()))
                .noneMatch(text -> text.matches(".*(effect\\.\\w|default/default).*"));
        switch (harm) {
            case LOSS -> assertThat(briefing.tone()).isEqualTo(Tone.DANGER);
            case CHANGE, OUTAGE -> assertThat(briefing.tone()).isIn(Tone.DANGER, Tone.CAUTION);
            case INTERRUPTION -> assertThat(briefing.tone()).isNotEqualTo(Tone.OK);
            case NONE -> assertThat(headline).isNotEqualTo(messages.text("effect.undeclared"));
        }
    }

    @TestFactory
    Stream<DynamicTest> aLossNeedsConsent() {
        var runner = PlanRunner.withoutServer();
        var losing = samples.stream().filter(sample -> sample.harm() == Harm.LOSS);
        return DynamicTest.stream(
                losing,
                Sample::name,
                sample -> {
                    var plan = plan(sample);
                    assertThat(runner.refusals(plan, Consent.NONE)).isNotEmpty();
                    assertThat(runner.refusals(plan, Consent.to(plan))).isEmpty();
                });
    }

    @TestFactory
    Stream<DynamicTest> aMissingRightRefuses() {
        return forEach(sample -> {
            assertThat(isRefusedTo(Set.of(), sample.request(), sample))
                    .isEqualTo(sample.needsRight());
            assertThat(
                            isRefusedTo(
                                    Set.of(new Permission("server", "/1.0", "admin")),
                                    sample.request(),
                                    sample))
                    .isFalse();
        });
    }

    @TestFactory
    Stream<DynamicTest> anUndoPassesTheSameGuards() {
        return forEach(sample -> {
            var request = sample.request();
            var undo =
                    Sequel.of(
                            request.subject(),
                            request.touches(sample.facts()),
                            new FollowUp(FollowUp.UNDO, plan(sample)));

            assertThat(refusingMembers(undo, sample))
                    .containsExactlyInAnyOrderElementsOf(sample.heldMembers());
            assertThat(isRefusedTo(Set.of(), undo, sample)).isEqualTo(sample.needsRight());
        });
    }

    @TestFactory
    Stream<DynamicTest> aReadOnlyConnectionRefuses() {
        return forEach(sample -> {
            try (var connection = ReleasedPlans.unanswered(folder)) {
                connection.mark(new ConnectionMark(ConnectionMark.Purpose.TEST, true));
                var plan = plan(sample);

                assertThatThrownBy(
                                () -> PlanRunner.of(connection).runOrThrow(plan, Consent.to(plan)))
                        .isInstanceOfSatisfying(
                                StepPlan.FailedException.class,
                                refusal ->
                                        assertThat(ENGLISH.text(refusal.words()))
                                                .contains(ENGLISH.text("plan.readOnly")));
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> survivesAPlanFile() {
        return forEach(sample -> {
            var file = folder.resolve(sample.name() + ".yaml");
            PlanFormat.save(saved(sample), file);
            var opened = PlanFormat.open(file);
            var plan =
                    new PlanApplication(opened, new AppliedPlans(folder, SamplePlans.CLOCK), false)
                            .plan(sample.facts(), ENGLISH);

            assertThat(opened.request()).isEqualTo(sample.request());
            assertThat(plan.obstacles()).isEmpty();
        });
    }

    /// The history learns of a success from the server's own events.
    @Slow
    @TestFactory
    Stream<DynamicTest> aFailedRunReachesTheHistory() {
        return forEach(sample -> {
            try (var connection = ReleasedPlans.unanswered(folder)) {
                var events = new ArrayList<String>();
                connection.workEvents().subscribe(event -> events.add(event.action()));
                var plan = plan(sample);
                var runner = PlanRunner.of(connection).withTimer(new FakeTimer());

                var failure = catchThrowable(() -> runner.runOrThrow(plan, Consent.to(plan)));

                assertThat(failure)
                        .isInstanceOfAny(
                                ClientException.class,
                                UncheckedIOException.class,
                                StepPlan.FailedException.class);
                assertThat(events).containsExactly("plan-failed");
            }
        });
    }

    /// Returns all classes of the model. Returns the classes of the model's four modules.
    private static List<Class<?>> classes() throws Exception {
        var classes = new ArrayList<Class<?>>();
        for (var module : List.of("core", "admin", "backup", "operations")) {
            classes.addAll(classesIn(Path.of("..", module, "src/main/java")));
        }
        return classes;
    }

    private static List<Class<?>> classesIn(Path root) throws Exception {
        var classes = new ArrayList<Class<?>>();
        try (var files = Files.find(root, 20, (file, _) -> file.toString().endsWith(".java"))) {
            for (var file : files.toList()) {
                var name =
                        root.relativize(file)
                                .toString()
                                .replaceAll("\\.java$", "")
                                .replace(File.separatorChar, '.');
                if (!name.endsWith("-info")) {
                    var type = Class.forName(name, false, PlanRequest.class.getClassLoader());
                    classes.addAll(List.of(type.getNestMembers()));
                }
            }
        }
        return classes;
    }

    private static Stream<DynamicTest> forEach(ThrowingConsumer<Sample> check) {
        return DynamicTest.stream(samples.stream(), Sample::name, check);
    }

    private static PlannedChange plan(Sample sample) {
        var plan = Planner.plan(sample.request(), sample.facts());
        assertThat(plan.obstacles()).map(one -> ENGLISH.text(one.sentences())).isEmpty();
        return plan;
    }

    static SavedPlan saved(Sample sample) throws PlanFileException {
        var image = sample.facts().image();
        return SavedPlan.of(
                sample.request(),
                sample.facts(),
                PlannedCluster.of("prod", "https://m1:8443", image),
                ENGLISH);
    }

    private static Stream<String> refusingMembers(PlanRequest request, Sample sample) {
        var image = sample.facts().image();
        return image.members().stream()
                .map(MemberImage::name)
                .filter(member -> {
                    var turn = MarkedImages.turn(Stage.REBOOT, member, false, image.takenAt());
                    return isRefused(request, sample, MarkedImages.locked(image, turn.config()));
                });
    }

    private static boolean isRefusedTo(
            Set<Permission> granted, PlanRequest request, Sample sample) {
        var image = sample.facts().image().withObservation(IdentityView.granting(granted));
        return isRefused(request, sample, image);
    }

    private static boolean isRefused(PlanRequest request, Sample sample, ClusterImage image) {
        return Planner.plan(request, sample.facts().at(image)) instanceof RefusedPlan;
    }
}
