package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.join.server.JoinSender.End;
import dev.pileus.model.join.token.RemoteJoin.Problem;
import dev.pileus.model.text.Phrase;
import org.junit.jupiter.api.Test;

class RemoteJoinTest {
    private static final Phrase WHY = Phrase.verbatim("why");

    @Test
    void aJoinedServerIsNoProblem() {
        assertThat(Problem.of(new End.Joined())).isEmpty();
    }

    @Test
    void aRefusedOrBrokenOffJoinHasFailed() {
        var failed = new Problem(WHY, Problem.Kind.FAILED);

        assertThat(Problem.of(new End.Refused(WHY))).contains(failed);
        assertThat(Problem.of(new End.BrokenOff(WHY))).contains(failed);
    }

    @Test
    void aJoinWithoutASeenEndIsNoSuccess() {
        assertThat(Problem.of(new End.Unconfirmed(WHY)))
                .contains(new Problem(WHY, Problem.Kind.UNCONFIRMED));
    }
}
