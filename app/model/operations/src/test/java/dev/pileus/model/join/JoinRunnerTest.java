package dev.pileus.model.join;

import static dev.pileus.model.change.SampleImages.incus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.api.JoinToken;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerClient;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.JoinRequest;
import dev.pileus.model.join.token.JoinRunner;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JoinRunnerTest {
    private static final ConnectionMark READ_ONLY = new ConnectionMark(Purpose.UNKNOWN, true);
    private static final ConnectionMark PRODUCTION = new ConnectionMark(Purpose.PRODUCTION, false);
    private static final Consent SEEN = new Consent(true, List.of(), Optional.empty(), false, "");
    private static final ClusterImage IMAGE = incus().image();
    private static final JoinPlacement PLACEMENT =
            new JoinPlacement(
                    "m9", "rack", List.of("default"), Instant.EPOCH, List.of(), List.of());

    private final Script server = Script.start();
    private final ServerClient client = server.client();

    @TempDir private Path directory;

    JoinRunnerTest() throws Exception {}

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments("m9", READ_ONLY, SEEN.onProduction(), Phrase.of("plan.readOnly")),
                arguments("m9", PRODUCTION, SEEN, Phrase.of("plan.refused.production")),
                arguments("m1", ConnectionMark.NONE, SEEN, Phrase.of("join.name.taken", "m1")));
    }

    static Stream<Arguments> badNames() {
        return Stream.of(arguments("a/b", ConnectionMark.NONE, SEEN, Phrase.of("join.name.bad")));
    }

    @ParameterizedTest
    @MethodSource({"refusals", "badNames"})
    void aRefusedTokenSendsNoRequest(
            String name, ConnectionMark mark, Consent consent, Phrase why) {
        assertThat(invite(name, mark, consent)).startsWith(text(why));
        assertThat(server.requests()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aRefusedJoinDoesNotLookForTheServer(
            String name, ConnectionMark mark, Consent consent, Phrase why) throws IOException {
        assertThat(join(name, "m9:8443", false, mark, consent)).startsWith(text(why));
    }

    static Stream<Arguments> joins() {
        var passed = "There is no server at";
        return Stream.of(
                arguments(
                        "m9:8443",
                        true,
                        Consent.NONE.onProduction(),
                        "Nothing was changed: review"),
                arguments("no address", false, SEEN.onProduction(), "“no address” is not a host"),
                arguments("m9:8443", false, Consent.NONE.onProduction(), passed),
                arguments("m9:8443", true, SEEN.onProduction(), passed));
    }

    @ParameterizedTest
    @MethodSource("joins")
    void aJoinNeedsAnAddressAndConsentToALoss(
            String address, boolean clears, Consent consent, String said) throws IOException {
        assertThat(join("m9", address, clears, PRODUCTION, consent)).startsWith(said);
    }

    @Test
    void aConfirmedTokenIsRequestedAndItsFailureBeginsWithTheReason() {
        server.answers("/1.0/certificates", "[]").refuses("/1.0/cluster/members", 400, "No room");

        assertThat(invite("m9", PRODUCTION, SEEN.onProduction()))
                .startsWith("No room (POST /1.0/cluster/members");
    }

    @Test
    void aRevocationOnProductionNeedsConfirmation() {
        var plan = Planner.plan(new RevokeTokenRequest("m9"), PlanFacts.of(IMAGE, ""));

        assertThat(text(service(PRODUCTION).attempt(plan, SEEN).orElseThrow()))
                .contains("this production cluster");
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aReadOnlyConnectionLeavesPlacementsAlone() {
        assertThatThrownBy(() -> service(READ_ONLY).assign(PLACEMENT))
                .isInstanceOf(FailedException.class);
        assertThatThrownBy(() -> service(READ_ONLY).forget("m9"))
                .isInstanceOf(FailedException.class);
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aFailedAssignmentKeepsTheStatusThatDecidesOnARetry() {
        server.refuses("/1.0/cluster/members/m9", 400, "No such group");

        assertThatThrownBy(() -> service(PRODUCTION).assign(PLACEMENT))
                .isInstanceOfSatisfying(
                        ClientException.class,
                        failure -> assertThat(failure.isBadRequest()).isTrue());
    }

    private JoinRunner service(ConnectionMark mark) {
        return new JoinRunner(new PlanRunner(client, () -> mark));
    }

    private String invite(String name, ConnectionMark mark, Consent consent) {
        var wanted = new JoinInvitation.Request(name, "rack", List.of("default"), List.of());
        return text(
                catchThrowableOfType(
                                FailedException.class,
                                () -> service(mark).invite(wanted, IMAGE, consent))
                        .words());
    }

    private String join(
            String name, String address, boolean clears, ConnectionMark mark, Consent consent)
            throws IOException {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        var connector =
                new Connector(
                        ConnectionBook.in(directory),
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(directory, maker, "test"),
                        InstantSource.system());
        var token = new JoinToken(name, "0".repeat(64), List.of("m1:8443"), "s", Instant.EPOCH);
        var wanted =
                new JoinRequest(
                        directory.resolve("absent").toString(), address, token, List.of(), clears);
        return text(service(mark).join(wanted, IMAGE, connector, consent).orElseThrow().why());
    }

    private static String text(Phrase phrase) {
        return PlanCase.ENGLISH.text(phrase);
    }
}
