package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenOutagesTest {
    private Instant now = Instant.EPOCH;

    private ClusterImage await(String status, Function<Instant, Reachability> probe)
            throws InterruptedException {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").status(status, "m3");
        return HiddenOutages.await(
                scene.reach(probe.apply(now), "m3").image(),
                pause -> {
                    now = now.plus(pause);
                    return scene.reach(probe.apply(now), "m3").image();
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"Evacuated", "Evacuating", "Restoring", "Blocked"})
    void aMemberThatFailsForTheThresholdCanBeRemovedByForce(String status) throws Exception {
        var removal =
                RemovalForecast.of(
                        await(status, Reachability::failing), "m3", Optional.of(Map.of()), "");

        assertThat(now).isEqualTo(Instant.EPOCH.plusSeconds(20));
        assertThat(removal.answers()).isFalse();
        assertThat(removal.obstacles()).isEmpty();
    }

    @Test
    void oneAnswerEndsTheWait() throws Exception {
        var back = Instant.EPOCH.plusSeconds(18);
        var image =
                await(
                        "Evacuated",
                        at ->
                                at.equals(back)
                                        ? Reachability.answers(Reachability.Probe.REQUEST)
                                        : Reachability.failing(at));

        assertThat(image.member("m3").orElseThrow().answers()).isTrue();
    }

    @Test
    void aReadingWithoutAProbeProvesNothing() throws Exception {
        var image =
                await(
                        "Evacuated",
                        at ->
                                at.equals(Instant.EPOCH)
                                        ? Reachability.failing(at)
                                        : Reachability.UNPROBED);

        assertThat(RemovalForecast.of(image, "m3", Optional.of(Map.of()), "").obstacles())
                .isNotEmpty();
    }

    @Test
    void anOnlineMemberIsLeftToTheHeartbeats() throws Exception {
        assertThat(await("Online", Reachability::failing).member("m3").orElseThrow().isSilent())
                .isFalse();
        assertThat(now).isEqualTo(Instant.EPOCH);
    }
}
