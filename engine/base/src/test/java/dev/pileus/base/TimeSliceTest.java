package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimeSliceTest {
    @Test
    void keepsAnInterruptAcrossItsPauses() {
        var interrupted =
                CompletableFuture.supplyAsync(
                        () -> {
                            var slice = new TimeSlice();
                            var work = Deadline.in(Duration.ofMillis(50));
                            Thread.currentThread().interrupt();
                            while (!work.passed()) {
                                slice.pauseIfSpent();
                            }
                            return Thread.interrupted();
                        },
                        Thread::startVirtualThread);

        assertThat(interrupted).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
    }
}
