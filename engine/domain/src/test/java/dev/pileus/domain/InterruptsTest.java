package dev.pileus.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class InterruptsTest {
    @Test
    void anInterruptNamesTheWorkAndKeepsTheFlag() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Interrupts.run("The restore", new CountDownLatch(1)::await))
                .hasMessage("The restore was interrupted (500)");
        assertThatThrownBy(() -> Interrupts.call("zfs", new LinkedBlockingQueue<>()::take))
                .hasMessage("zfs was interrupted (500)");
        assertThatThrownBy(() -> new KeyedLocks().aloneOrFail(1, _ -> fail("The job ran")))
                .hasMessage("Interrupted (500)");
        assertThat(Thread.interrupted()).isTrue();
    }
}
