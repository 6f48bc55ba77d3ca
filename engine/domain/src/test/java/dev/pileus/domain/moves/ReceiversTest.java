package dev.pileus.domain.moves;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReceiversTest {
    private final Receivers receivers = new Receivers();

    @Test
    void interruptsTheReceiverOfAnEarlierAttempt() {
        try (var _ = receivers.enter(1, "silent");
                var _ = receivers.enter(1, "next")) {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void sparesOtherInstancesTheSameAttemptAndFinishedOnes() {
        receivers.enter(1, "finished").close();
        try (var _ = receivers.enter(1, "next");
                var _ = receivers.enter(1, "next");
                var _ = receivers.enter(2, "other")) {
            assertThat(Thread.interrupted()).isFalse();
        }
    }
}
