package dev.pileus.model.instances.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.move.ReplicaReadiness.Boot;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReplicaReadinessTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final String UNPROVEN = "No other replica of db is known to be ready";
    private static final String UNKNOWN = "Whether another replica of db is ready is unknown";
    private static final InstanceKey DB1 = new InstanceKey("default", "db1");
    private static final PlanRequest EVACUATE =
            new MemberRequest.Evacuate("m1", EvacuationMode.AUTOMATIC);

    private final Guest other = checked("db2", "m2");
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                    .status("Evacuated", "m4")
                    .add(replica("db1", "m1").with(Instance.EVACUATE_ORIGIN, "m4"))
                    .add(other);

    static Stream<PlanRequest> requestsThatStopDb1() {
        return Stream.of(
                EVACUATE,
                new MemberRequest.Remove("m1"),
                new MemberRequest.Restore("m4", RestoreMode.EVERYTHING, ""),
                new InstanceRequest.Move(List.of(DB1), "m3"));
    }

    @ParameterizedTest
    @MethodSource("requestsThatStopDb1")
    void aRunningReplicaServesOnlyOnceItsCommandHasPassed(PlanRequest request) {
        assertThat(request.needs(scene.image())).contains(new ReplicaReadiness(Set.of(DB1)));

        assertThat(said(request, Optional.empty())).contains(UNKNOWN);
        assertThat(said(request, passed())).contains(UNPROVEN, "stopping db1");
        assertThat(said(request, passed(other))).doesNotContain(UNPROVEN, UNKNOWN);
    }

    @ParameterizedTest
    @MethodSource("requestsThatStopDb1")
    void aDryRunLeavesNoReplicaToAsk(PlanRequest plannable) {
        var request = plannable;

        var facts = ReplicaReadiness.unasked(request, PlanFacts.of(scene.image(), ""));

        assertThat(facts.values()).containsOnlyKeys(new ReplicaReadiness(Set.of(DB1)));
        assertThat(said(Planner.plan(request, facts))).contains(UNKNOWN);
    }

    @Test
    void aRetryDoesNotTrustWhatAReplicaAnsweredBeforeItsMove() {
        assertThat(said(EVACUATE, passed(checked("db2", "m1")))).contains(UNPROVEN);
    }

    @Test
    void anUndoSaysThatReadinessIsUnknown() {
        var move = plan(new InstanceRequest.Move(List.of(DB1), "m3"), passed(other));
        var moved =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .add(replica("db1", "m3"))
                        .add(other);

        var undo = ((StepPlan) move).followUp().orElseThrow().change().apply(moved.image());

        assertThat(said(undo)).contains(UNKNOWN);
    }

    @Test
    void asksUntilAReplicaThatStaysIsReady() throws Exception {
        scene.add(replica("db3", "m3")).add(checked("db4", "m3"));
        try (var server = Script.start();
                var client = server.client()) {
            server.refuses("/1.0/instances/db2", 500, "broken");

            var ready = new ReplicaReadiness(Set.of(DB1)).ask(client, scene.image());

            assertThat(ready).extracting(one -> one.instance().name()).containsExactly("db3");
            assertThat(server.requests()).containsOnly("GET /1.0/instances/db2");
        }
    }

    private static Guest replica(String name, String member) {
        return Guest.running(name).on(member).with(ApartRules.KEY, "db");
    }

    private static Guest checked(String name, String member) {
        return replica(name, member).with("user.pileus.readiness.command", "check");
    }

    private static Optional<Set<Boot>> passed(Guest... replicas) {
        return Optional.of(
                Stream.of(replicas).map(Guest::instance).map(Boot::of).collect(Collectors.toSet()));
    }

    private PlannedChange plan(PlanRequest request, Optional<Set<Boot>> passed) {
        var facts = PlanFacts.of(scene.image(), "").with(new ReplicaReadiness(Set.of(DB1)), passed);
        return Planner.plan(request, facts);
    }

    private String said(PlanRequest request, Optional<Set<Boot>> passed) {
        return said(plan(request, passed));
    }

    private static String said(PlannedChange plan) {
        return plan.cautions().stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining(" "));
    }
}
