package dev.pileus.database.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommitSignalTest {

    @Test
    void keepsSignalsThatComeBeforeTheWaitAndUsesThemUpTogether() throws InterruptedException {
        var signal = new CommitSignal();
        signal.signal();
        signal.signal();

        assertThat(signal.await(0, TimeUnit.SECONDS)).isTrue();
        assertThat(signal.await(0, TimeUnit.SECONDS)).isFalse();
    }
}
