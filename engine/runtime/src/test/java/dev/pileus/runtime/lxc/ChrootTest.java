package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChrootTest {
    @Test
    void probesAgainUntilItHasAnAnswer() {
        var trials = new AtomicInteger();
        var probe =
                new Chroot.Probe(command ->
                        switch (trials.incrementAndGet()) {
                            case 1 -> throw new InterruptedException();
                            case 2 -> throw new ApiException(500, "unshare did not end");
                            default -> !command.contains("--user");
                        });

        var whenInterrupted = probe.isInChroot();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(whenInterrupted).isFalse();
        assertThat(probe.isInChroot()).isFalse();
        assertThat(probe.isInChroot()).isTrue();
        assertThat(probe.isInChroot()).isTrue();
        assertThat(trials).hasValue(4);
    }
}
