package dev.pileus.model.health.checks;

import static dev.pileus.model.health.HealthScene.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeftPausedCheckTest {
    private static final String CODE = "LEFT_PAUSED";
    private static final Instant PAST = NOW.minusSeconds(1);

    private final HealthScene cluster = HealthScene.ofThree();

    @Test
    void anOverduePauseIsAnErrorWithTheRemedy() {
        var web = marked("web", StatusCode.FROZEN, mark("web", false, PAST));
        marked("db", StatusCode.STOPPED, mark("db", true, PAST));
        assertThat(cluster.outcome(CODE)).contains("error web", "error db");
        var resume = InstanceRequest.ChangePower.of(Power.UNFREEZE, List.of(web.instance()), false);
        assertThat(cluster.report(NOW).findings())
                .extracting(one -> one.remedy().step())
                .contains(new Remedy.Step.Propose(resume));
        cluster.scene.unread(Part.INSTANCES, "timeout");
        assertThat(cluster.outcome(CODE)).isEqualTo("unchecked");
    }

    @Test
    void aPauseWithinItsDeadlineIsANote() {
        marked("web", StatusCode.FROZEN, mark("web", false, NOW.plusSeconds(1)));
        assertThat(cluster.outcome(CODE)).isEqualTo("note web");
    }

    @Test
    void voidMarksAreNoFinding() {
        marked("resumed", StatusCode.RUNNING, mark("resumed", false, PAST));
        marked("stopped", StatusCode.STOPPED, mark("stopped", false, PAST));
        marked("copy", StatusCode.STOPPED, mark("original", true, PAST));
        marked(
                "restarted",
                StatusCode.STOPPED,
                mark("restarted", true, PAST).replace("1970", "1969"));
        marked("damaged", StatusCode.FROZEN, "{}");
        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"MOVE, other, true", "MOVE, web, false", "TRANSFER, other, false"})
    void anInterruptedMoveIsAnErrorAndOffersOnlyAHarmlessStart(
            String work, String busy, boolean offered) {
        var web =
                marked(
                        "web",
                        StatusCode.STOPPED,
                        mark("web", true, PAST)
                                .replace("\"pid", "\"work\":\"" + work + "\",\"pid"));
        var operation =
                Map.of(
                        "id",
                        "op",
                        "status_code",
                        StatusCode.RUNNING,
                        "resources",
                        Map.of("instances", List.of("/1.0/instances/" + busy)));
        cluster.scene.operation(Json.mapper().convertValue(operation, Operation.class));
        var start =
                new Remedy.Step.Propose(
                        InstanceRequest.ChangePower.of(
                                Power.START, List.of(web.instance()), false));

        assertThat(cluster.outcome(CODE)).isEqualTo("error web");
        assertThat(cluster.report(NOW).findings())
                .filteredOn(finding -> finding.remedy().step().equals(start))
                .hasSize(offered ? 1 : 0);
    }

    private Guest marked(String name, int status, String mark) {
        var guest = Guest.running(name).status(status).with(PauseMark.KEY, mark);
        cluster.scene.add(guest);
        return guest;
    }

    /// Spells out the stored format, which later versions must still read.
    private static String mark(String name, boolean stop, Instant until) {
        return """
        {"instance":{"project":"default","name":"%s"},"stop":%s,"last_start":"1970-01-01T00:00:00Z",
         "owner":"admin@elsewhere","pid":7,"since":"2026-11-20T15:00:00Z","until":"%s"}\
        """
                .formatted(name, stop, until);
    }
}
