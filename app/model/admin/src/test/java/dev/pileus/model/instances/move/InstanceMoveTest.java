package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Product;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RecordedMachines;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.start.Hazard;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.instances.move.InstanceMove.Hindrance;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstanceMoveTest {
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");

    private static Scene scene() {
        return Scene.of(Software.INCUS_6_0_4, "node1", "node2", "node3", "node4", "node5", "node6")
                .status("Offline", "node6");
    }

    private static ClusterImage cluster(List<Instance> instances) {
        return scene().image().withInstances(instances);
    }

    /// All instances go to node4.
    private static InstanceMove move(Instance... instances) {
        var image = cluster(List.of(instances));
        var keys =
                Arrays.stream(instances)
                        .map(one -> new InstanceKey(one.project(), one.name()))
                        .toList();
        return InstanceMove.of(image, keys, "node4", COMMANDS);
    }

    private static Instance stopped(String name, String member) {
        return Guest.stopped(name).on(member).instance();
    }

    private static InstanceMove back(InstanceMove there, ClusterImage now) {
        return (InstanceMove) there.followUp().orElseThrow().change().apply(now);
    }

    private static InstanceMove back(InstanceMove there, Instance... now) {
        return back(there, cluster(List.of(now)));
    }

    @Test
    @Timeout(20)
    void tellsWhetherItIsDestructiveWithoutSearchingTheRisksForEachMove() {
        var single = move(stopped("web", "node1"));
        var other = List.of(new InstanceKey("default", "db"));
        var risk = StartRisk.ofReplicas(Hazard.REPLICAS_TOGETHER, "db", other, List.of("node4"));
        var risks = new MoveRisks(Collections.nCopies(100_000, risk), Optional.empty());
        var moves = Collections.nCopies(100_000, single.moves().getFirst().with(risks));

        var plan = new InstanceMove(moves, single.targets(), List.of(), COMMANDS, List.of());

        assertThat(plan.isDestructive()).isFalse();
    }

    @Test
    void tellsForHowLongAnInstanceStops() {
        var json =
                """
                {"name": "db", "type": "container", "status": "Running", "status_code": 103,
                 "state": {"disk": {"root": {"usage": 9000000000}, "data": {"usage": -1}}}}\
                """;
        var move = moveOf(Json.mapper().readValue(json, Instance.class));
        assertThat(move.pause())
                .isEqualTo(
                        Phrase.of(
                                "members.move.pause",
                                Duration.ofSeconds(100),
                                new Phrase.Bytes(9_000_000_000L)));
    }

    /// node6 is offline.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "node1",
                "node1 node1",
                "node1 node2 node3",
                "node6",
                "node1 node2 node3 node6"
            })
    void offersTheMembersForWhichTheWholePlanIsPossible(String locations) {
        var members = locations.split(" ", -1);
        var image =
                cluster(
                        IntStream.range(0, members.length)
                                .mapToObj(index -> stopped("i" + index, members[index]))
                                .toList());
        var keys = image.instances().stream().map(InstanceKey::of).toList();

        assertThat(InstanceMove.candidates(image, keys, COMMANDS))
                .isEqualTo(
                        image.members().stream()
                                .filter(member ->
                                        InstanceMove.of(image, keys, member.name(), COMMANDS)
                                                .isPossible())
                                .toList());
    }

    @Test
    void takesEachInstanceBackToWhereItWas() {
        var there = move(stopped("a", "node1"), stopped("b", "node2"));

        var back = back(there, stopped("a", "node4"), stopped("b", "node4"));

        assertThat(back.steps())
                .extracting(Step::command)
                .containsExactly("incus move a --target node1", "incus move b --target node2");
        assertThat(back.text("done"))
                .isEqualTo(Phrase.of("members.move.done", "", 2, "node1, node2"));
        assertThat(back.isPossible()).isTrue();
        assertThat(back.isNoticed()).isFalse();
        assertThat(back.followUp()).isEmpty();
    }

    @Test
    void leavesOutWhatCannotGoBackAndShowsThat() {
        var there =
                move(
                        stopped("failed", "node1"),
                        stopped("deleted", "node1"),
                        stopped("movedOn", "node1"),
                        stopped("homeless", "removed"),
                        stopped("moved", "node2"));

        var back =
                back(
                        there,
                        stopped("failed", "node1"),
                        stopped("movedOn", "node5"),
                        stopped("homeless", "node4"),
                        stopped("moved", "node4"));

        assertThat(back.moves())
                .extracting(move -> move.instance().name())
                .containsExactly("moved");
        assertThat(back.isPossible()).isTrue();
        assertThat(back.isNoticed()).isTrue();
    }

    @Test
    void doesNotGoBackToAMemberThatTakesNothing() {
        var fromSilent = back(move(stopped("a", "node6")), stopped("a", "node4"));
        assertThat(fromSilent.hindrances()).containsExactly(new Hindrance("silent", "node6"));
        assertThat(fromSilent.isNoticed()).isTrue();

        var there = move(stopped("gpu-train-05", "node5"));
        assertThat(
                        back(
                                        there,
                                        scene().status("Evacuated", "node5")
                                                .running("node4", "gpu-train-05")
                                                .image())
                                .hindrances())
                .containsExactly(new Hindrance("maintenance", "node5"));
    }

    /// Right after the move, the image may show it stopped still.
    @Test
    void asksBeforeItStopsAnInstanceOnceMore() {
        var there = move(Guest.running("a").on("node1").instance());
        assertThat(back(there, stopped("a", "node4")).isNoticed()).isTrue();
    }

    @Test
    void takesBackWhatHasMovedWhenTheRestFailed() {
        var there = move(stopped("a", "node1"), stopped("b", "node2"));
        assertThat(there.followUp(Set.of(there.steps().getFirst()))).isPresent();
        assertThat(there.followUp(Set.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "1", "yes", "on"})
    void migratesLiveWithEverySpellingOfTrue(String on) {
        var machine = Guest.running("vm").vm().with("migration.stateful", on).instance();

        assertThat(moveOf(machine).manner()).isEqualTo(InstanceMove.Manner.LIVE);
    }

    @Test
    void restartsAMachineThatWasStartedWithoutStatefulMigration() {
        var recorded = RecordedMachines.image("late-before");

        assertThat(
                        new MoveManners(recorded)
                                .to("m9", List.of(InstanceKey.of(recorded.instances().getFirst())))
                                .getFirst()
                                .manner())
                .isEqualTo(InstanceMove.Manner.RESTARTS);
    }

    private static InstanceMove.Move moveOf(Instance instance) {
        var image = ClusterImage.nothing().withInstances(List.of(instance));
        return new MoveManners(image).to("node4", List.of(InstanceKey.of(instance))).getFirst();
    }
}
