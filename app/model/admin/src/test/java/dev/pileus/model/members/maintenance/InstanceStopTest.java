package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.Guest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstanceStopTest {
    private static final String READ = "GET /1.0/instances/web";
    private static final String POWER = "PUT /1.0/instances/web/state";
    private static final String TIMED_OUT =
            "Failed shutting down instance: context deadline exceeded";
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    private final Script server = Script.start();
    private final ServerClient client = server.client();

    InstanceStopTest() throws Exception {}

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 30, 120",
        "x, 30, 120",
        "0, 0, 120",
        "45, 45, 120",
        "900, 900, 900",
        "-1, 600, 600",
        "9999999999, 2147483647, 2147483647"
    })
    void takesTheLimitFromTheInstance(String value, int beforeForce, int forDiskWork) {
        var instance = web(value).instance();

        assertThat(ShutdownLimit.beforeDeletion(instance))
                .isEqualTo(new ShutdownLimit(WEB, beforeForce, true));
        assertThat(ShutdownLimit.forDiskWork(instance))
                .isEqualTo(new ShutdownLimit(WEB, forDiskWork, false));
        assertThat(ShutdownLimit.forMove(instance))
                .isEqualTo(
                        value.isEmpty()
                                ? new ShutdownLimit(WEB, forDiskWork, false)
                                : new ShutdownLimit(WEB, beforeForce, true));
    }

    @Test
    void aStopByForceIsADifference() {
        shows(web("1")).refuses(POWER, 500, TIMED_OUT).answers(POWER, "{}");

        assertThat(shutDown(1, true).verdict()).isEqualTo(ResultReport.Verdict.DIFFERS);
        assertThat(stops())
                .extracting(stop -> stop.contains("\"force\":true"))
                .containsExactly(false, true);
    }

    @Test
    void aLimitOfZeroIsAPlannedStopByForce() {
        server.answers(POWER, "{}");

        var report = shutDown(0, true);

        assertThat(report.isAsPlanned()).isTrue();
        assertThat(report.findings()).singleElement().asString().contains("pause.forced");
    }

    @Test
    void aFailureBeforeTheLimitIsNoReasonForForce() {
        shows(web("900")).refuses(POWER, 500, "Instance is busy");

        assertThatThrownBy(() -> shutDown(900, true)).isInstanceOf(ClientException.class);
        assertThat(stops()).hasSize(1);
    }

    @Test
    void workThatNeedsACleanDiskFailsAtTheLimit() {
        shows(web("1")).refuses(POWER, 500, TIMED_OUT);

        assertThatThrownBy(() -> shutDown(1, false))
                .isInstanceOf(InstanceStop.SlowShutdownException.class);
        assertThat(stops()).hasSize(1);
    }

    @Test
    void aGuestThatStopsJustAfterTheLimitIsNotForced() {
        shows(web("1").status(StatusCode.STOPPED)).refuses(POWER, 500, TIMED_OUT);

        assertThat(shutDown(1, true).findings()).isEmpty();
        assertThat(stops()).hasSize(1);
    }

    @Test
    void aGuestThatStopsJustBeforeTheForceDoesNotEndTheWork() {
        shows(web("1")).refuses(POWER, 500, TIMED_OUT);
        shows(web("1").status(StatusCode.STOPPED))
                .refuses(POWER, 400, "The instance is already stopped");

        assertThat(shutDown(1, true).verdict()).isEqualTo(ResultReport.Verdict.DIFFERS);
    }

    @Test
    void aFailedForceEndsTheWorkWhileTheGuestRuns() {
        shows(web("1")).refuses(POWER, 500, TIMED_OUT).refuses(POWER, 500, "Instance is busy");

        assertThatThrownBy(() -> shutDown(1, true)).hasMessageContaining("busy");
    }

    @Test
    void aPlannedForceHoldsAlthoughTheInstanceHasItsUsualLimit() {
        server.answers(POWER, "{}");
        var context = StepContext.detached(client);
        context.forcedStops().plan(List.of(new ShutdownLimit(WEB, 0, true)));

        InstanceStop.shutDown(context.uncancellable(), new ShutdownLimit(WEB, 120, false));

        assertThat(stops()).singleElement().asString().contains("\"force\":true");
        assertThat(context.readBack().confirm().isAsPlanned()).isTrue();
    }

    @Test
    void forceIsNeededOnlyForAGuestThatDoesNotStopLate() {
        var context = StepContext.detached(client);
        var limit = new ShutdownLimit(WEB, 1, false);
        context.forcedStops().plan(List.of(limit));

        shows(web("").status(StatusCode.STOPPED));
        InstanceStop.awaitLate(context, limit);
        assertThat(context.forcedStops().needed()).isEmpty();

        server.forgets(READ);
        shows(web(""));
        InstanceStop.awaitLate(context, limit);
        assertThat(context.forcedStops().needed()).containsExactly(WEB);
        assertThat(context.forcedStops().isPlanned(WEB)).isFalse();
    }

    private ResultReport shutDown(int seconds, boolean forces) {
        var context = StepContext.detached(client);
        InstanceStop.shutDown(context, new ShutdownLimit(WEB, seconds, forces));
        return context.readBack().confirm();
    }

    private static Guest web(String timeout) {
        return Guest.running("web").with("boot.host_shutdown_timeout", timeout);
    }

    private Script shows(Guest guest) {
        return server.answers(READ, Json.mapper().writeValueAsString(guest.instance()));
    }

    private List<String> stops() {
        return server.requests().stream()
                .filter(request -> request.startsWith(POWER) && request.contains("\"stop\""))
                .toList();
    }
}
