package dev.pileus.runtime;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SeparateJvmTest {
    @Test
    void endsWhatDoesNotEnd() {
        assertThatIOException()
                .isThrownBy(() -> SeparateJvm.run(Endless.class, "", Duration.ofSeconds(1)))
                .withMessage("it takes longer than 1 s");
    }

    /// Works for ever.
    static final class Endless {
        private Endless() {}

        static void main() {
            while (true) {
                Thread.onSpinWait();
            }
        }
    }
}
