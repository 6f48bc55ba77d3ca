package dev.pileus.model.join.token;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.JoinToken;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.client.Failure;
import dev.pileus.model.change.OperationEnd;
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
    private static final Operation JOIN = Json.mapper().convertValue(Map.of(), Operation.class);

    @Test
    void aJoinThatOutlastsTheWaitIsNoSuccess() {
        assertThat(RemoteJoin.afterWaiting(new OperationEnd.TimedOut(JOIN), () -> true))
                .map(Problem::kind)
                .contains(Problem.Kind.UNCONFIRMED);
    }

    @Test
    void aForgottenJoinCountsOnlyIfTheServerIsClustered() {
        var forgotten = new OperationEnd.Forgotten();

        assertThat(RemoteJoin.afterWaiting(forgotten, () -> true)).isEmpty();
        assertThat(RemoteJoin.afterWaiting(forgotten, () -> false))
                .map(Problem::kind)
                .contains(Problem.Kind.FAILED);
    }

    @Test
    void onlyTheCertificateOfTheClusterIsExpectedFromAJoiningServer() {
        var presented =
                new ClientCertificates(Clock.systemUTC(), new SecureRandom())
                        .create("m4")
                        .chain()
                        .getFirst();
        var failure = new Failure.UntrustedServer(presented, Optional.empty());

        assertThat(
                        RemoteJoin.afterLosing(
                                failure,
                                Phrase.verbatim(""),
                                token(Fingerprint.of(presented).hex())))
                .isEmpty();
        assertThat(RemoteJoin.afterLosing(failure, Phrase.verbatim(""), token("0".repeat(64))))
                .map(Problem::kind)
                .contains(Problem.Kind.UNCONFIRMED);
    }

    private static JoinToken token(String fingerprint) {
        return new JoinToken("m4", fingerprint, List.of("m1:8443"), "s", Instant.EPOCH);
    }
}
