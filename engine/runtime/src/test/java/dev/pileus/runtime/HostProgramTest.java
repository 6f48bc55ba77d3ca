package dev.pileus.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HostProgramTest {
    @Test
    void refusesOutputBeyondTheLimit() {
        var program = HostProgram.of("seq", "100000").keeping(9);

        assertThatThrownBy(() -> program.run(Duration.ofSeconds(30)))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("seq: the output is longer than 9 bytes");
    }

    @Test
    void keepsTheOutputWhileAllVirtualThreadsAreBusy() throws Exception {
        var done = new AtomicBoolean();
        try {
            for (var i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                Thread.startVirtualThread(() -> {
                    while (!done.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            assertThat(HostProgram.of("echo", "a").run(Duration.ofSeconds(60)).output())
                    .isEqualTo("a\n");
        } finally {
            done.set(true);
        }
    }
}
