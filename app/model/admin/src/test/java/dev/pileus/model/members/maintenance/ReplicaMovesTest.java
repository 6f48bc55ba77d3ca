package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaMovesTest {
    private static final String DB1 = "/1.0/instances/db1";
    private static final String MARK = "\"" + Instance.EVACUATE_ORIGIN + "\":\"m1\"";

    private final EvacuationForecast plan =
            EvacuationForecast.of(
                    Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                            .add(Guest.running("db1").with(ApartRules.KEY, "db"))
                            .add(Guest.running("db2").with(ApartRules.KEY, "db"))
                            .image(),
                    "m1",
                    EvacuationMode.AUTOMATIC);
    private Script server;

    @BeforeEach
    void start() throws Exception {
        server = Script.start();
        server.answers(DB1, db1("m1", "")).answers("PUT " + DB1, "{}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aFailedMoveTakesItsMarkBack() {
        server.answers(DB1 + "/state", "{}")
                .refuses("POST " + DB1 + "@m2", 500, "No space")
                .answers(DB1, db1("m1", MARK));

        assertThat(failure(false)).contains("No space");
        assertThat(updates()).extracting(one -> one.contains(MARK)).containsExactly(true, false);
    }

    @Test
    void anUnansweredStopTakesTheMarkBack() {
        server.losesAnswers(DB1 + "/state", 1).answers(DB1, db1("m1", MARK));

        assertThat(failure(false)).contains("db1 may be stopped");
        assertThat(updates()).extracting(one -> one.contains(MARK)).containsExactly(true, false);
    }

    @Test
    void anInstanceThatMayBeLeavingKeepsItsMark() {
        server.answers(DB1 + "/state", "{}")
                .losesAnswers("POST " + DB1 + "@m2", 1)
                .answers(DB1, db1("m1", MARK));

        assertThat(failure(false)).contains("may still be moving db1");
        assertThat(updates()).singleElement().asString().contains(MARK);
    }

    @Test
    void anInstanceThatHasLeftKeepsItsMark() {
        server.answers(DB1 + "/state", "{}")
                .refuses(DB1 + "/state", 500, "No start")
                .answers("POST " + DB1 + "@m2", "{}")
                .answers(DB1, db1("m2", MARK));

        assertThat(failure(false)).contains("No start");
        assertThat(updates()).singleElement().asString().contains(MARK);
    }

    @Test
    void aCancellationStartsTheMovedReplicaAndStopsNoOther() {
        server.answers(DB1 + "/state", "{}")
                .answers("POST " + DB1 + "@m2", "{}")
                .answers(DB1, db1("m2", MARK));

        assertThat(failure(true)).isEqualTo("You have stopped it.");
        assertThat(server.requests())
                .anyMatch(one -> one.contains("\"start\""))
                .noneMatch(one -> one.contains("db2") || one.contains("m1/state"));
    }

    private static String db1(String member, String config) {
        return """
        {"name":"db1","project":"default","status_code":103,"location":"%s","config":{%s}}\
        """
                .formatted(member, config);
    }

    /// Returns the updates of the instance, except that for the mark of its stop.
    private List<String> updates() {
        return server.requests().stream()
                .filter(one -> one.startsWith("PUT " + DB1 + " "))
                .filter(request -> !request.contains(PauseMark.KEY))
                .toList();
    }

    private String failure(boolean cancelled) {
        try (var client = server.client()) {
            var result = new MaintenanceRun(client).carryOut(plan, () -> cancelled);
            return new Messages(Language.ENGLISH, Clock.systemUTC())
                    .text(((Ending.MoveFailed) result.ending()).words());
        }
    }
}
