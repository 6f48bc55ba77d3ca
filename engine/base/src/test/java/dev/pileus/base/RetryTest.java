package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetryTest {
    private static final Retry FAST = Retry.every(Duration.ofMillis(1));
    private static final Retry SLOW = Retry.every(Duration.ofDays(1));

    private final AtomicInteger made = new AtomicInteger();

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @Test
    void returnsTheAcceptedOrTheLastValue() {
        assertThat(FAST.poll(made::incrementAndGet, count -> count == 3)).isEqualTo(3);
        assertThat(FAST.times(2).poll(made::incrementAndGet, _ -> false)).isEqualTo(5);
    }

    @Test
    void triesOnceAndDoesNotPauseWithoutTimeLeft() {
        assertThat(SLOW.within(Duration.ZERO).poll(made::incrementAndGet, _ -> false)).isOne();
    }

    @Test
    void countsTheTimeOfEachUseAnew() {
        var limit = Duration.ofMillis(20);
        var retry = FAST.within(limit);
        for (int use = 0; use < 2; use++) {
            var earliest = Deadline.in(limit);
            assertThat(retry.until(() -> false)).isFalse();
            assertThat(earliest.left()).isZero();
        }
    }

    @Test
    void doublesThePauseUpToItsLimit() {
        var earliest = Deadline.in(Duration.ofMillis(1 + 2 + 67 * 4));
        Retry.backingOff(Duration.ofMillis(1), Duration.ofMillis(4)).times(70).until(() -> false);
        assertThat(earliest.passed()).isTrue();
    }

    @Test
    void repeatsOnlyTemporaryFailures() {
        Runnable failing =
                () -> {
                    throw new IllegalStateException("attempt " + made.incrementAndGet());
                };
        var retry = Retry.immediately(3);
        assertThatThrownBy(() -> retry.run(failing, IllegalStateException.class, _ -> true))
                .hasMessage("attempt 3");
        assertThatThrownBy(() -> retry.run(failing, IllegalStateException.class, _ -> false))
                .hasMessage("attempt 4");
        assertThatThrownBy(() -> retry.run(failing, ArithmeticException.class, _ -> true))
                .hasMessage("attempt 5");
    }

    @Test
    void endsThrowsOrGoesOnAfterAnInterruptAndKeepsTheFlag() {
        Thread.currentThread().interrupt();
        assertThat(SLOW.until(() -> false)).isFalse();
        assertThatThrownBy(() -> SLOW.onInterrupt(IllegalStateException::new).until(() -> false))
                .isInstanceOf(IllegalStateException.class);
        assertThat(FAST.uninterruptibly().until(() -> made.incrementAndGet() == 3)).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isTrue();
    }
}
