package dev.pileus.domain.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class LivenessTest {
    private static final Duration THRESHOLD = Duration.ofSeconds(20);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final Liveness liveness = new Liveness(now::get, _ -> false);

    @Test
    void believesTheLeader() {
        liveness.told(Map.of(2L, Duration.ofSeconds(30)));
        assertThat(liveness.isOnline(1, THRESHOLD)).isTrue();
        assertThat(liveness.isOnline(2, THRESHOLD)).isFalse();
    }

    @Test
    void aMemberThatAnswersIsThereBeforeTheLeaderSaysSo() {
        liveness.told(Map.of(2L, Duration.ofSeconds(30)));
        liveness.heard(2);
        assertThat(liveness.isOnline(2, THRESHOLD)).isTrue();
        now.set(Instant.EPOCH.plusSeconds(21));
        liveness.told(Map.of(2L, Duration.ofSeconds(51)));
        assertThat(liveness.isOnline(2, THRESHOLD)).isFalse();
    }
}
