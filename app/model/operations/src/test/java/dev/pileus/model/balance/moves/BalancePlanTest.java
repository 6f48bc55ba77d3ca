package dev.pileus.model.balance.moves;

import static dev.pileus.model.balance.Sketch.container;
import static dev.pileus.model.balance.Sketch.live;
import static dev.pileus.model.balance.Sketch.replica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.StatusCode;
import dev.pileus.model.balance.Sketch;
import dev.pileus.model.balance.moves.BalanceRequest.Move;
import dev.pileus.model.balance.moves.BalanceRequest.Reason;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BalancePlanTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static Move move(String name, String from, String to) {
        return new Move(new InstanceKey("default", name), from, to, false, Reason.MEMORY);
    }

    private static BalancePlan plan(Sketch cluster, Move... moves) {
        return BalancePlan.of(List.of(moves), PlanFacts.of(cluster.image(), ""));
    }

    private static List<String> texts(List<Remark> remarks) {
        return remarks.stream().map(one -> ENGLISH.text(one.sentences())).toList();
    }

    private static Sketch replicas(int status) {
        return new Sketch(32, 32, 32)
                .add(
                        replica(container("a", "m1", 4), "db"),
                        replica(container("b", "m1", 4), "db").status(status));
    }

    @Test
    void checksEachMoveInTheStateAfterTheEarlierOnes() {
        var cluster = new Sketch(32, 32, 32).add(live("a", "m1", 20), live("b", "m2", 20));

        assertThat(plan(cluster, move("b", "m2", "m3"), move("a", "m1", "m2")).obstacles())
                .isEmpty();
        assertThat(plan(cluster, move("a", "m1", "m2"), move("b", "m2", "m3")).obstacles())
                .isNotEmpty();
        assertThat(plan(cluster, move("b", "m2", "m3"), move("a", "m1", "m3")).obstacles())
                .isNotEmpty();
    }

    @Test
    void skipsWhatHasMovedAndRefusesWhatHasChanged() {
        var cluster = replicas(StatusCode.RUNNING);
        var promisedLive =
                new Move(new InstanceKey("default", "a"), "m1", "m2", true, Reason.APART);

        assertThat(plan(cluster, move("a", "m2", "m1")).isEmpty()).isTrue();
        for (var stale : List.of(move("a", "m2", "m3"), move("gone", "m1", "m2"), promisedLive)) {
            assertThat(texts(plan(cluster, stale).obstacles()))
                    .singleElement()
                    .asString()
                    .contains("has changed");
        }
        assertThat(texts(plan(cluster, move("a", "m1", "m9")).obstacles()))
                .containsExactly("m9 cannot take a now.");
        assertThat(texts(plan(cluster, move("a", "m1", "m2"), move("a", "m1", "m3")).obstacles()))
                .containsExactly("The plan moves a twice.");
    }

    @Test
    void announcesTheRestartOfTheOnlyRunningReplica() {
        var cluster = replicas(StatusCode.STOPPED);
        var plan = plan(cluster, move("a", "m1", "m2"));

        assertThat(texts(plan.cautions())).anyMatch(one -> one.contains("db is interrupted"));
        assertThat(plan.moves().getFirst().objection(cluster.image())).isEmpty();
        assertThat(plan.goesOnAfterFailure()).isFalse();
    }

    @Test
    void restartsNoReplicaWhileAnEarlierOneIsNotReady() throws Exception {
        var first = move("a", "m1", "m2");
        var second = move("b", "m1", "m3");
        var moves = plan(replicas(StatusCode.RUNNING), first, second).moves();

        assertThat(moves.getFirst().awaited()).isEmpty();
        assertThat(plan(replicas(StatusCode.STOPPED), first, second).moves().getLast().awaited())
                .isEmpty();
        try (var server = Script.start();
                var client = server.client()) {
            server.answers("/1.0/instances/a", "{\"name\":\"a\",\"status_code\":102}");
            assertThatThrownBy(() -> moves.getLast().run(StepContext.detached(client)))
                    .satisfies(failure ->
                            assertThat(
                                            ENGLISH.text(
                                                    FailedException.wordsOf(
                                                            (RuntimeException) failure)))
                                    .contains("a is not ready after its move"));
            assertThat(server.requests()).containsOnly("GET /1.0/instances/a");
        }
    }

    @Test
    void runsAMoveWhoseOtherReplicaWasNotAskedOnlyIfThatIsReady() {
        var cluster =
                new Sketch(32, 32, 32)
                        .add(
                                replica(container("a", "m1", 4), "db"),
                                replica(container("b", "m1", 4), "db")
                                        .with("user.pileus.readiness.command", "check"));
        var plan = plan(cluster, move("a", "m1", "m2"));
        var failed =
                PlanFacts.of(cluster.image(), "")
                        .with(new ReplicaReadiness(Set.of()), Optional.of(Set.of()));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(texts(plan.cautions())).anyMatch(one -> one.contains("is ready is unknown"));
        assertThat(plan.moves().getFirst().objection(ReplicaReadiness.inform(failed))).isPresent();
    }

    @Test
    void objectsToAMoveThatHasBecomeWorseThanPlanned() {
        var step = plan(replicas(StatusCode.RUNNING), move("a", "m1", "m2")).moves().getFirst();
        Function<Sketch, String> objection =
                now ->
                        step.objection(now.image())
                                .map(one -> ENGLISH.text(one.sentences()))
                                .orElse("");

        assertThat(objection.apply(replicas(StatusCode.RUNNING))).isEmpty();
        assertThat(objection.apply(replicas(StatusCode.STOPPED)))
                .contains("No other replica is known to be ready now");
        assertThat(objection.apply(replicas(StatusCode.RUNNING).move("b", "m2")))
                .contains("closer to its replicas");
        assertThat(objection.apply(replicas(StatusCode.RUNNING).add(live("new", "m2", 30))))
                .contains("memory");
    }
}
