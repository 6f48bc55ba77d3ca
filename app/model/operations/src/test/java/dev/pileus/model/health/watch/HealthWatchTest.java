package dev.pileus.model.health.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.state.Restarts;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.HealthScene;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HealthWatchTest {
    @Test
    void checksALargeClusterAtOnceOnlyForAChangeOfStanding() {
        var large = new HealthScene(Software.INCUS_NEWEST, "m1", "m2", "m7");
        IntStream.range(0, 2001).forEach(index -> large.scene.running("m1", "c" + index));
        var before = large.image();

        large.usedGib.put("m7", 9L);
        assertThat(HealthWatch.isDue(before, large.image())).as("a change of load waits").isFalse();
        assertThat(HealthWatch.isDue(before, before.withObservation(new Restarts(Set.of("m1")))))
                .as("an observation waits")
                .isFalse();
        large.scene.justSilent("m7");
        assertThat(HealthWatch.isDue(before, large.image()))
                .as("a silent member does not")
                .isTrue();
    }
}
