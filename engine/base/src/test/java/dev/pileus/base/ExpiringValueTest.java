package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExpiringValueTest {

    private Instant now = Instant.EPOCH;
    private final ExpiringValue<String> value =
            new ExpiringValue<>(() -> now, Duration.ofSeconds(1));

    @Test
    void readsAgainOnlyAfterTheMaximumAge() {
        assertThat(value.get(() -> "first")).isEqualTo("first");
        now = now.plusSeconds(1);
        assertThat(value.get(() -> "second")).isEqualTo("first");
        now = now.plusMillis(1);
        assertThat(value.get(() -> "third")).isEqualTo("third");
    }

    @Test
    void readsAgainWhenTheClockWasSetBack() {
        value.get(() -> "first");
        now = now.minusSeconds(3600);
        assertThat(value.get(() -> "second")).isEqualTo("second");
    }
}
