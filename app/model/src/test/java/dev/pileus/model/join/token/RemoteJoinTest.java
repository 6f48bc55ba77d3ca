package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.JoinToken;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.client.Failure;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.join.server.JoinSender.End;
import dev.pileus.model.join.token.RemoteJoin.Problem;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        assertThat(Problem.of(new End.Unconfirmed(WHY))).contains(new Problem(WHY, Problem.Kind.UNCONFIRMED));
    }
}
