package dev.pileus.database.raft.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AppenderSignalTest {
    private final AtomicInteger heartbeats = new AtomicInteger();
    private final AppenderSignal signal = new AppenderSignal(() -> 7, heartbeats::incrementAndGet);

    @Test
    void keepsASignalUntilItIsAwaited() throws InterruptedException {
        signal.signal();
        signal.signal();

        assertThat(signal.await(0, SECONDS)).isTrue();
        assertThat(signal.await(0, SECONDS)).isFalse();
    }

    @Test
    void sendsOneHeartbeatForCommitsThatTheFollowerDoesNotKnow() throws InterruptedException {
        signal.report(7);
        signal.await(0, SECONDS);
        assertThat(heartbeats).hasValue(0);

        signal.report(8);
        signal.report(6);
        assertThat(signal.await(0, SECONDS)).isTrue();
        signal.await(0, SECONDS);
        assertThat(heartbeats).hasValue(1);
    }
}
