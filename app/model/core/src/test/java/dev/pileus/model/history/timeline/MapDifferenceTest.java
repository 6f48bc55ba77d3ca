package dev.pileus.model.history.timeline;

import static dev.pileus.model.history.timeline.Maps.image;
import static dev.pileus.model.history.timeline.Maps.instance;
import static dev.pileus.model.history.timeline.Maps.leader;
import static dev.pileus.model.history.timeline.Maps.member;
import static dev.pileus.model.history.timeline.Maps.running;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MapDifferenceTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final Messages JAPANESE = new Messages(Language.JAPANESE, Clock.systemUTC());

    @Test
    void summarisesAnEvacuationInBothLanguages() {
        var before = image(running("c1", "m2"), running("c2", "m2"));
        var after =
                image(
                        List.of(leader("m1"), member("m2", "Evacuated")),
                        List.of(running("c1", "m1"), running("c2", "m1"), running("c3", "m1")));

        var summary = between(before, after).summary();

        assertThat(ENGLISH.text(summary.words()))
                .isEqualTo("m2 evacuated, 2 instances moved, c3 created");
        assertThat(JAPANESE.text(summary.words())).isEqualTo("m2 を退避、インスタンス 2 個を移動、c3 を作成");
        assertThat(summary.tone()).isEqualTo(Tone.CAUTION);
    }

    @Test
    void listsWhatHappenedToMembers() {
        var before =
                members(
                        leader("m1"),
                        member("m2", "Offline"),
                        member("m3", "Evacuated"),
                        member("m4", "Online"));
        var after =
                members(
                        member("m1", "Offline"),
                        leader("m2"),
                        member("m3", "Online", List.of(), "b", List.of("gpu")),
                        member("m5", "Online"));

        assertThat(lines(before, after))
                .containsExactly(
                        "m1 stopped answering",
                        "m4 left the cluster",
                        "m5 joined the cluster",
                        "m3 was restored",
                        "m2 answers again",
                        "m2 became the leader",
                        "Roles of m3: voter → spare",
                        "Failure domain of m3: a → b",
                        "Groups of m3: none → gpu");
    }

    @Test
    void tellsOfAnEvacuatedMemberThatGoesDown() {
        var evacuated = member("m2", "Evacuated");
        var silent = Reachability.silent(Reachability.Probe.REQUEST, Optional.empty());

        assertThat(lines(members(evacuated), members(evacuated.with(silent))))
                .containsExactly("m2 stopped answering");
    }

    @Test
    void anInstanceThatCannotBeReachedIsNotCalledStoppedOrStarted() {
        var error = image(instance("p", "c1", "m1", StatusCode.ERROR));
        var up = image(instance("p", "c1", "m1", StatusCode.RUNNING));
        var down = image(instance("p", "c1", "m1", StatusCode.STOPPED));

        assertThat(lines(up, error)).containsExactly("c1 (p): Running → Error");
        assertThat(lines(error, down)).containsExactly("c1 (p): Error → Stopped");
        assertThat(lines(up, down)).containsExactly("c1 (p) was stopped");
        assertThat(lines(down, up)).containsExactly("c1 (p) was started");
    }

    @Test
    void anInstanceOnADeadMemberIsUnknown() {
        var up = image(running("c1", "m2"));
        var dead =
                image(
                        List.of(leader("m1"), member("m2", "Offline")),
                        List.of(instance("default", "c1", "m2", StatusCode.ERROR)));

        assertThat(lines(up, dead))
                .containsExactly("m2 stopped answering", "c1: Running → Unknown");
        assertThat(lines(dead, up)).containsExactly("m2 answers again", "c1: Unknown → Running");
    }

    @Test
    void instancesThatARestrictedClientCannotSeeAreNotCalledDeleted() {
        var all = image(running("c1", "m1"), instance("p", "c2", "m1", StatusCode.RUNNING));

        assertThat(lines(all, Maps.restricted(image(running("c1", "m2")))))
                .containsExactly("c1 moved from m1 to m2");
    }

    @ParameterizedTest
    @EnumSource
    void everyKindHasWordsInBothLanguages(MapChange.Kind kind) {
        var change = new MapChange(kind, "x1", Optional.empty(), "Online", "Stopped");
        for (var messages : List.of(ENGLISH, JAPANESE)) {
            assertThat(messages.text(change.words())).contains("x1");
            assertThat(messages.text(ChangeSummary.of(List.of(change)).words())).contains("x1");
            assertThat(messages.text(ChangeSummary.of(List.of(change, change)).words()))
                    .contains("2");
        }
    }

    private static ClusterImage members(MemberImage... members) {
        return image(List.of(members), List.of());
    }

    private static MapDifference between(ClusterImage before, ClusterImage after) {
        return MapDifference.between(
                MapState.of(before).orElseThrow(), MapState.of(after).orElseThrow());
    }

    private static List<String> lines(ClusterImage before, ClusterImage after) {
        return between(before, after).changes().stream()
                .map(change -> ENGLISH.text(change.words()))
                .toList();
    }
}
