package dev.pileus.model.join.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.JoinToken;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.join.server.JoinSender.End;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JoinSenderTest {
    private static final Operation JOIN = Json.mapper().convertValue(Map.of(), Operation.class);

    private final Script server = Script.start();
    private final ServerClient client = server.client();
    private final JoinSender sender = sender("0".repeat(64));

    JoinSenderTest() throws Exception {
        server.answers("GET /1.0", "{\"api_version\":\"1.0\"}");
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void sendsTheNameOfTheToken() {
        server.answers("PUT /1.0/cluster", "{}");

        assertThat(send()).isEqualTo(new End.Joined());
        assertThat(server.requests().getLast()).contains("\"server_name\":\"m4\"");
    }

    @Test
    void onlyARejectionCountsAsRefused() {
        server.refuses("PUT /1.0/cluster", 400, "bad token")
                .refuses("PUT /1.0/cluster", 500, "fault");

        assertThat(send()).isInstanceOf(End.Refused.class);
        assertThat(send()).isInstanceOf(End.BrokenOff.class);
    }

    @Test
    void aJoinWhoseAnswerIsLostMayHaveBegun() {
        server.losesAnswers("PUT /1.0/cluster", 1);

        assertThat(send()).isInstanceOf(End.Unconfirmed.class);
    }

    @Test
    void aFailedOperationIsRefusedInTheServersWords() {
        assertThat(sender.judge(new OperationEnd.Failed("no pool")))
                .isEqualTo(new End.Refused(Phrase.verbatim("no pool")));
    }

    @Test
    void aCancelledJoinAllowsNoCleanUp() {
        assertThat(sender.judge(new OperationEnd.Cancelled()))
                .isEqualTo(new End.BrokenOff(Phrase.of("plan.stopped")));
    }

    @Test
    void aJoinThatOutlastsTheWaitIsNoSuccess() {
        assertThat(sender.judge(new OperationEnd.TimedOut(JOIN)))
                .isInstanceOf(End.Unconfirmed.class);
    }

    @Test
    void aForgottenJoinCountsOnlyIfTheServerIsClustered() {
        var forgotten = new OperationEnd.Forgotten();
        server.answers("/1.0/cluster", "{\"enabled\":true}")
                .answers("/1.0/cluster", "{\"enabled\":false}");

        assertThat(sender.judge(forgotten)).isEqualTo(new End.Joined());
        assertThat(sender.judge(forgotten)).isInstanceOf(End.BrokenOff.class);
    }

    @Test
    void onlyTheCertificateOfTheClusterIsExpectedFromAJoiningServer() {
        var presented =
                new ClientCertificates(Clock.systemUTC(), new SecureRandom())
                        .create("m4")
                        .chain()
                        .getFirst();
        var failure = new Failure.UntrustedServer(presented, Optional.empty());
        var why = Phrase.verbatim("");

        assertThat(sender(Fingerprint.of(presented).hex()).afterLosing(failure, why))
                .isEqualTo(new End.Joined());
        assertThat(sender.afterLosing(failure, why)).isEqualTo(new End.Unconfirmed(why));
    }

    private End send() {
        return sender.send("m4:8443", "m1:8443", "", List.of());
    }

    private JoinSender sender(String fingerprint) {
        var token = new JoinToken("m4", fingerprint, List.of("m1:8443"), "s", Instant.EPOCH);
        return new JoinSender(client, token, Duration.ofMinutes(1));
    }
}
