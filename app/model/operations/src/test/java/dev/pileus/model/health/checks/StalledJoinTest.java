package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.JoinTimes;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StalledJoinTest {
    private static final Instant BEGAN = Instant.parse("2026-12-19T07:00:00Z");

    private final ClusterImage joining =
            Scene.of(Software.INCUS_NEWEST, "m1")
                    .administered()
                    .certificate("server", "m5")
                    .config(
                            JoinPlacement.key("m5"),
                            new JoinPlacement(
                                            "m5",
                                            "default",
                                            List.of(),
                                            BEGAN.plusSeconds(3600),
                                            List.of(),
                                            List.of())
                                    .value())
                    .image();

    private static ClusterImage watched(ClusterImage image, int seconds) {
        return image.withObservation(JoinTimes.seen(image, BEGAN.plusSeconds(seconds)));
    }

    private static Finding finding(ClusterImage image, int seconds) {
        return HealthChecks.evaluate(
                        watched(image, seconds), HealthSurvey.NONE, BEGAN.plusSeconds(seconds))
                .findings()
                .stream()
                .filter(one -> one.code() == CheckCode.CERT_LEFTOVER)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void warnsOnlyOnceTheJoinHasStalled() {
        assertThat(finding(watched(joining, 0), 30).severity()).isEqualTo(Severity.NOTE);

        var stalled = finding(watched(joining, 0), 540);

        assertThat(stalled.severity()).isEqualTo(Severity.WARNING);
        assertThat(stalled.headline()).isEqualTo(Phrase.of("health.leftover.stalled", "m5", BEGAN));
        assertThat(stalled.remedy().step())
                .isEqualTo(new Remedy.Step.Propose(new RevokeTokenRequest("m5")));
    }

    @Test
    void aSingleReadingWarnsOnceTheTokenWouldHaveExpired() {
        assertThat(finding(joining, 4000).severity()).isEqualTo(Severity.WARNING);
    }
}
