package dev.pileus.model.instances.copies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.instances.copies.OfflineTask.Power;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Covers the failures that real servers cannot be made to have at the right moment.
class OfflineTaskTest {
    private static final String WEB = "/1.0/instances/web";
    private static final String STATE = WEB + "/state";
    private static final String WAIT = "/1.0/operations/move/wait";

    private final Script server =
            Script.start()
                    .answers(
                            "GET " + WEB,
                            Json.mapper().writeValueAsString(Guest.running("web").instance()))
                    .answers(WEB + "/backups", "[]")
                    .begins("POST " + WEB, "{\"id\":\"move\",\"status_code\":103}");

    OfflineTaskTest() throws Exception {}

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void startsTheInstanceAgainAfterAFailedOperation() {
        server.answers(STATE, "{}")
                .answers(WAIT, "{\"id\":\"move\",\"status_code\":400,\"err\":\"No space left\"}");
        assertThat(writes(Instant.EPOCH, Power.WILL_STOP))
                .hasSize(3)
                .last()
                .asString()
                .contains("start");
    }

    @Test
    void leavesItStoppedWhileTheOutcomeIsUnknown() {
        server.answers(STATE, "{}").refuses(WAIT, 404, "Operation not found");
        assertThat(writes(Instant.EPOCH, Power.WILL_STOP))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("POST");
    }

    @Test
    void neitherForcesNorMovesAnInstanceThatDoesNotShutDown() {
        server.refuses(STATE, 500, "context deadline exceeded");
        assertThat(writes(Instant.EPOCH, Power.WILL_STOP))
                .singleElement()
                .asString()
                .contains("\"force\":false");
    }

    @Test
    void marksTheInstanceBeforeItsStop() {
        server.refuses(STATE, 500, "Instance is busy");
        writes(Instant.EPOCH, Power.WILL_STOP);
        assertThat(server.requests())
                .filteredOn(request -> request.startsWith("PUT"))
                .first()
                .asString()
                .contains(PauseMark.KEY);
    }

    @Test
    void sparesAnInstanceThatWasStartedOrReplacedAfterThePlan() {
        assertThat(writes(Instant.EPOCH, Power.IS_STOPPED)).isEmpty();
        assertThat(writes(Instant.ofEpochSecond(1), Power.WILL_STOP)).isEmpty();
        assertThat(server.requests()).allMatch(request -> request.startsWith("GET"));
    }

    /// Runs a move that must fail, and returns its requests other than GET and the mark.
    private List<String> writes(Instant createdAt, Power power) {
        var move = new PoolMove("fast", new MoveLosses(List.of()));
        var task =
                new OfflineTask(
                        new InstanceKey("default", "web"),
                        createdAt,
                        power,
                        Optional.empty(),
                        move);
        try (var client = server.client()) {
            assertThatThrownBy(() -> task.run(StepContext.detached(client)))
                    .isInstanceOf(StepPlan.FailedException.class);
        }
        return server.requests().stream()
                .filter(one -> !one.startsWith("GET"))
                .filter(request -> !request.contains(PauseMark.KEY))
                .toList();
    }
}
