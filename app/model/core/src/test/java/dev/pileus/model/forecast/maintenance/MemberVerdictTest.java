package dev.pileus.model.forecast.maintenance;

import static dev.pileus.model.forecast.Guest.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.Verdicts;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.move.MoveMark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MemberVerdictTest {
    private static final List<InstanceKey> A = List.of(new InstanceKey("default", "a"));
    private static final MoveMark MOVE =
            new MoveMark(
                    "1",
                    A.getFirst(),
                    "m4",
                    "m1",
                    A,
                    List.of(),
                    true,
                    Instant.EPOCH,
                    Map.of(),
                    Map.of(),
                    "admin@desk",
                    1,
                    Instant.EPOCH,
                    Instant.parse("2999-01-01T00:00:00Z"));

    static Stream<Arguments> members() {
        return Stream.of(
                arguments(
                        "an evacuated spare",
                        four().status("Evacuated", "m4"),
                        "m4",
                        Answer.NOW,
                        List.of()),
                arguments(
                        "an evacuated voter",
                        four().status("Evacuated", "m2"),
                        "m2",
                        Answer.NOW,
                        List.of(new Ground.NoVoterToSpare())),
                arguments(
                        "a spare with instances",
                        four().running("m4", "a"),
                        "m4",
                        Answer.AFTER_EVACUATION,
                        List.of(new Ground.RunningInstances(1))),
                arguments(
                        "the leader",
                        four().running("m1", "a"),
                        "m1",
                        Answer.AFTER_EVACUATION,
                        List.of(
                                new Ground.LeadershipMoves(),
                                new Ground.NoVoterToSpare(),
                                new Ground.RunningInstances(1))),
                arguments(
                        "with something that cannot move",
                        four().add(running("a").on("m4").device("g", "type=gpu")),
                        "m4",
                        Answer.AFTER_EVACUATION,
                        List.of(new Ground.RunningInstances(1))),
                arguments(
                        "with something that fits nowhere",
                        four().add(running("a").on("m4").with("volatile.cluster.group", "gpu")),
                        "m4",
                        Answer.NO,
                        List.of(new Ground.RunningInstances(1), new Ground.EvacuationFails(A))),
                arguments(
                        "evacuated, but something runs there",
                        four().status("Evacuated", "m4").running("m4", "a"),
                        "m4",
                        Answer.NO,
                        List.of(
                                new Ground.RunningInstances(1),
                                new Ground.CannotBeEvacuated(
                                        List.of(new Obstacle.AlreadyEvacuated("m4"))))),
                arguments(
                        "under way",
                        four().status("Evacuating", "m4").evacuating("m4", ""),
                        "m4",
                        Answer.WAIT,
                        List.of(new Ground.Underway())),
                arguments(
                        "between two operations of a move",
                        four().add(running("a").on("m4").with(MoveMark.KEY, MOVE.text())),
                        "m4",
                        Answer.WAIT,
                        List.of(new Ground.Moving(MOVE))),
                arguments(
                        "with work",
                        four().operation("m4", "Downloading image"),
                        "m4",
                        Answer.WAIT,
                        List.of(new Ground.RunningOperation("Downloading image"))),
                arguments(
                        "offline",
                        four().status("Offline", "m4"),
                        "m4",
                        Answer.NO,
                        List.of(new Ground.MemberOffline())),
                arguments(
                        "a voter that is needed",
                        Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3").status("Offline", "m3"),
                        "m2",
                        Answer.NO,
                        List.of(new Ground.QuorumWouldBeLost())),
                arguments(
                        "the voter of two",
                        Scene.of(Software.INCUS_6_0_4, "m1", "m2"),
                        "m1",
                        Answer.NO,
                        List.of(new Ground.QuorumWouldBeLost())),
                arguments(
                        "the only one",
                        Scene.of(Software.INCUS_6_0_4, "m1"),
                        "m1",
                        Answer.NOW,
                        List.of(new Ground.OnlyMember())),
                arguments(
                        "not connected",
                        four().interrupted(new Trouble.NoAnswer("no route")),
                        "m4",
                        Answer.UNKNOWN,
                        List.of(new Ground.Uncertain(List.of(new Doubt.Outdated())))));
    }

    private static Scene four() {
        return Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4");
    }

    @Test
    void holdsTheEvacuationThatStopsWhatCannotMove() {
        var image = four().add(running("a").on("m4").device("g", "type=gpu")).image();

        assertThat(MemberVerdict.of(image, "m4").evacuation().orElseThrow().cautions())
                .contains(new Caution.Stops(A));
    }

    @Test
    void callsNoMemberSilentWhoseHeartbeatsAreNotRecorded() {
        var unrecorded = Reachability.silent(Reachability.Probe.UNRECORDED, Optional.empty());
        var image =
                four().status("Offline", "m1", "m2", "m3", "m4")
                        .reach(unrecorded, "m1", "m2", "m4")
                        .image();

        var healthy = MemberVerdict.of(image, "m2");
        assertThat(healthy.answer()).isEqualTo(Answer.UNKNOWN);
        assertThat(healthy.database().grounds())
                .containsExactly(
                        new Ground.Uncertain(
                                List.of(new Doubt.StalledHeartbeats("m1", List.of("m3")))));
        assertThat(EvacuationForecast.of(image, "m2", EvacuationMode.AUTOMATIC).obstacles())
                .isNotEmpty()
                .doesNotContain(new Obstacle.MemberOffline("m2"));
        assertThat(MemberVerdict.of(image, "m3").database().grounds())
                .containsExactly(new Ground.MemberOffline());
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("members")
    void answersWithItsGrounds(
            String name, Scene scene, String member, Answer answer, List<Ground> grounds) {
        var safe = MemberVerdict.of(scene.image(), member);

        assertThat(safe.answer()).isEqualTo(answer);
        assertThat(Verdicts.grounds(safe)).isEqualTo(grounds);
    }
}
