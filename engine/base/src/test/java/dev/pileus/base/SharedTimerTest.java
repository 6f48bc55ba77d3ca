package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedTimerTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final SharedTimer timer = new SharedTimer();
    private final CompletableFuture<String> reply = new CompletableFuture<>();

    @Test
    void endsEachWaitAtItsOwnDeadlineAndLeavesTheFutureOpen() {
        var patient = await(reply, Duration.ofHours(1));
        var waits =
                Stream.of(60, 20, 40)
                        .map(millis -> await(reply, Duration.ofMillis(millis)))
                        .toList();

        waits.forEach(SharedTimerTest::assertTimesOut);
        reply.complete("late");

        assertThat(patient).succeedsWithin(LIMIT).isEqualTo("late");
    }

    @Test
    void endsAWaitThatOutlastsTheAlarmOfAFinishedOne() {
        assertThat(await(CompletableFuture.completedFuture(""), Duration.ofMillis(50)))
                .succeedsWithin(LIMIT);

        assertTimesOut(await(reply, Duration.ofMillis(100)));
    }

    private static void assertTimesOut(Future<String> wait) {
        assertThat(wait)
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(TimeoutException.class);
    }

    private Future<String> await(CompletableFuture<String> future, Duration timeout) {
        var wait = new FutureTask<>(() -> timer.await(future, timeout));
        Thread.startVirtualThread(wait);
        return wait;
    }
}
