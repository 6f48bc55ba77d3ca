package dev.pileus.model.change.power;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Guest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadinessCheckTest {
    private static final String COMMAND = "user.pileus.readiness.command";
    private static final String TIMEOUT = "user.pileus.readiness.timeout";
    private static final Guest PLAIN = Guest.running("db");
    private static final Guest CHECKED = PLAIN.with(COMMAND, " pg_isready ");

    @Test
    void readsTheCommandAndItsLimit() {
        assertThat(of(CHECKED))
                .contains(
                        new ReadinessCheck("pg_isready", Duration.ofMinutes(2), Optional.empty()));
        assertThat(of(CHECKED.with(TIMEOUT, "7")).orElseThrow().limit()).hasSeconds(7);
    }

    @Test
    void aBlankCommandIsNone() {
        assertThat(of(PLAIN)).isEmpty();
        assertThat(of(PLAIN.with(COMMAND, " ").with(TIMEOUT, "7"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "2m", "1.5", "86401", "99999999999"})
    void aBadLimitIsAFault(String value) {
        assertThat(of(CHECKED.with(TIMEOUT, value)).orElseThrow().fault()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"user.pileus.readiness", "user.pileus.readiness.cmd"})
    void aMisspeltKeyIsAFault(String key) {
        assertThat(of(PLAIN.with(key, "true")).orElseThrow().fault()).isPresent();
    }

    private static Optional<ReadinessCheck> of(Guest guest) {
        return ReadinessCheck.of(guest.instance(), ReadinessCheck.LIMIT);
    }
}
