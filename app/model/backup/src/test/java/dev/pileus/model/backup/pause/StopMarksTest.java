package dev.pileus.model.backup.pause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.power.MarkedStop;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StopMarksTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final Instant OVERDUE = Instant.parse("2999-01-01T00:00:00Z");

    private final PowerServer server = new PowerServer();
    private final ServerClient api = server.start();
    private final MarkedStop stop = new MarkedStop(StepContext.detached(api), WEB);

    StopMarksTest() throws Exception {
        server.set("web", StatusCode.RUNNING).put("last_used_at", "2026-01-01T00:00:00Z");
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    @Test
    void aMarkHoldsInTheInstanceThatAMoveRecreatesUntilThatIsStarted() {
        stop.mark(web(), new Purpose(Work.MOVE, Optional.of("shop")));
        var moved =
                server.set("web", StatusCode.STOPPED).put("last_used_at", Instant.EPOCH.toString());

        moved.put("project", "unrelated");
        assertThat(leftStopped(OVERDUE)).isEmpty();
        moved.put("project", "shop");
        assertThat(leftStopped(OVERDUE)).hasSize(1);
        moved.put("last_used_at", "2026-01-02T00:00:00Z");
        assertThat(leftStopped(OVERDUE)).isEmpty();
    }

    @Test
    void anInstanceThatDidNotStartIsReportedWhileTheConsoleLives() {
        stop.mark(web(), Purpose.of(Work.MOVE));
        var soon = PauseMark.of(web()).orElseThrow().since().plusSeconds(1);
        server.set("web", StatusCode.STOPPED);
        assertThat(leftStopped(soon)).isEmpty();

        stop.endMark();
        assertThat(leftStopped(soon)).hasSize(1);

        server.set("web", StatusCode.RUNNING);
        stop.endMark();
        assertThat(web().config()).doesNotContainKey(PauseMark.KEY);
    }

    @Test
    void aMoveNeitherTakesNorRemovesTheMarkOfARunningBackup() {
        PauseMark.own(web(), false, OVERDUE, Duration.ZERO).write(api, OVERDUE);

        assertThatThrownBy(() -> stop.mark(web(), Purpose.of(Work.MOVE)))
                .hasMessageContaining("pause.busy");
        stop.endMark();
        assertThat(server.changes()).containsExactly("mark web");
    }

    @Test
    void aBackupDoesNotStartWhatAMoveHasStopped() {
        stop.mark(web(), Purpose.of(Work.TRANSFER));
        server.set("web", StatusCode.STOPPED);
        try (var backup =
                new Interruptions(
                        api,
                        InstantSource.fixed(OVERDUE),
                        () -> {
                            throw new AssertionError("needs no watchdog");
                        })) {
            assertThat(backup.recover()).isFalse();
            server.set("web", StatusCode.RUNNING);
            assertThat(backup.recover()).isTrue();
        }
        assertThat(server.changes()).containsExactly("mark web", "unmark web");
    }

    private List<Phrase> leftStopped(Instant now) {
        return StopMarks.leftStopped(List.of(web()), now);
    }

    private Instance web() {
        return api.instances().get("default", "web").value();
    }
}
