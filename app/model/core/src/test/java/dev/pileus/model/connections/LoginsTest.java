package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.maintenance.Obstacle;
import dev.pileus.model.forecast.status.CautionTexts;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import dev.pileus.testkit.StandInProvider;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class LoginsTest {
    @TempDir Path home;
    private final StandInProvider provider = StandInProvider.start();
    private final SignOnServer server = new SignOnServer(provider);
    private final ClientCertificates certificates =
            new ClientCertificates(Clock.systemUTC(), new SecureRandom());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @AfterEach
    void stop() {
        server.stop();
        provider.close();
    }

    @Test
    void repeatsAChangeOnceAndDoesNotRefreshForEveryRejection() throws Exception {
        try (var cluster = open(logIn())) {
            provider.expireAccessTokens();
            cluster.api().profiles().delete("default", "p");
            assertThat(server.served).containsOnlyOnce("DELETE /1.0/profiles/p");
            assertThat(server.agent).startsWith("pileus/");
            server.rejectsAll = true;
            assertThatThrownBy(cluster.api().server()::get)
                    .hasMessageContaining("rejects the token")
                    .hasMessageNotContaining(StandInProvider.SECRET);
            assertThat(provider.received("refresh_token")).hasSize(1);
            server.rejectsAll = false;
            assertThat(cluster.api().server().get().isTrusted()).isTrue();
        }
    }

    @Test
    void aChildProcessTakesOverTheLoginWithoutAClientKey() throws Exception {
        try (var cluster = open(logIn());
                var child = ClusterConnection.takeOver(cluster.handover())) {
            assertThat(child.server().get().isTrusted()).isTrue();
            assertThat(child.certificate()).isEmpty();
        }
    }

    @Test
    void keepsOneSessionOfLxdAndReplacesAnInvalidOne() throws Exception {
        server.lxd = true;
        var connection = logIn();
        assertThat(provider.received("scope")).containsExactly("openid email");
        open(connection).close();
        open(connection).close();
        assertThat(server.sessions).hasSize(1);
        server.sessions.clear();
        open(connection).close();
        now = now.plus(Duration.ofHours(1));
        provider.close();
        open(connection).close();
        assertThat(server.sessions).hasSize(1);
    }

    @Test
    void aLoginThatEndsDuringAReadIsNeitherSafeNorADeadMember() throws Exception {
        try (var cluster = open(logIn())) {
            server.afterMemberList = provider::revokeAll;
            var image = FreshImage.read(cluster.api(), Set.of(), Duration.ofSeconds(30), () -> now);
            assertThat(Logins.hasEnded(((Link.Interrupted) image.link()).trouble())).isTrue();
            assertThat(Doubt.aboutQuorum(image)).containsExactly(new Doubt.Outdated());
            assertThat(image.members())
                    .hasSize(1)
                    .noneMatch(member -> member.reachability().hasFailed());
        }
    }

    @Test
    void aTokenThatIsRejectedDuringAReadIsNotSafe() throws Exception {
        try (var cluster = open(logIn())) {
            server.afterMemberList = () -> server.rejectsAll = true;

            var image = FreshImage.read(cluster.api(), Set.of(), Duration.ofSeconds(30), () -> now);

            assertThat(Doubt.aboutQuorum(image)).containsExactly(new Doubt.Outdated());
            assertThat(Logins.isRejected(((Link.Interrupted) image.link()).trouble())).isTrue();
        }
    }

    @Test
    void aTokenThatIsRejectedOnlyDuringTheProbesIsNotSafe() throws Exception {
        try (var cluster = open(logIn())) {
            server.rejectsProbes = true;

            var image = FreshImage.read(cluster.api(), Set.of(), Duration.ofSeconds(30), () -> now);

            assertThat(Doubt.aboutQuorum(image)).containsExactly(new Doubt.Outdated());
        }
    }

    @Test
    void tellsAnUnreachableProviderFromAnotherClusterAndALogout() throws Exception {
        var connection = logIn();
        ConnectionBook.in(home).save(connection);
        assertThat(ConnectionBook.in(home).connections()).containsExactly(connection);
        assertThat(failure(connection.pinned(certificates.create("other").fingerprint())))
                .contains("pileus login");
        now = now.plus(Duration.ofHours(1));
        provider.close();
        assertThat(failure(connection))
                .contains("provider is unavailable")
                .doesNotContain("pileus login");
        assertThat(connector().logins().logoutAll())
                .containsExactly(Phrase.of("opening.logout.failed", connection.name()));
        assertThat(failure(connection.renamed("R&D east")))
                .containsPattern("pileus login --connect ['\"]R&D east");
        assertThat(server.served).isEmpty();
    }

    @Test
    void sendsNoTokenToAClusterThatListsTheAddressOfAnother() throws Exception {
        var authority = new TestAuthority();
        var file = Optional.of(authority.writeTo(home.resolve("client.ca")));
        var pinned = server.start(authority.issue("east.test"));
        var east = pinned.trusting(Optional.empty(), new Authority(file, "east.test"));
        var other = new SignOnServer(provider);
        try {
            var west =
                    Logins.using(other.start(authority.issue("west.test")))
                            .trusting(Optional.empty(), new Authority(file, "west.test"));
            provider.approve();
            open(connector().logins().begin(east).await()).close();

            var opening =
                    connector()
                            .open(
                                    west.at(
                                            List.of(
                                                    west.endpoints().getFirst(),
                                                    east.endpoints().getFirst())));

            assertThat(other.served).isEmpty();
            assertThat(Logins.hasEnded(((Opening.Failed) opening).trouble())).isTrue();
        } finally {
            other.stop();
        }
    }

    @Test
    void namesAnEndedLoginInJapanese() throws Exception {
        var japanese = new Messages(Language.JAPANESE, Clock.systemUTC());
        try (var cluster = open(logIn())) {
            connector().logins().logoutAll();
            var failure = cluster.api().loginFailure().orElseThrow();

            assertThat(
                            List.of(
                                    CautionTexts.obstacle(
                                            new Obstacle.Disconnected(Trouble.of(failure))),
                                    ErrorTexts.details(failure)))
                    .allSatisfy(text ->
                            assertThat(japanese.text(text))
                                    .contains("ログインが終了しました")
                                    .doesNotContain("logged"));
        }
    }

    @Test
    void keepsTheLoginWhenTheConsoleReplacesTheCertificate() throws Exception {
        var connection = logIn();
        var book = ConnectionBook.in(home);
        book.save(connection);
        try (var cluster = open(connection)) {
            book.expect(
                    connection.pin().orElseThrow(), certificates.create("new").chain(), cluster);

            assertThat(book.connections()).containsExactly(cluster.current());
            assertThat(cluster.api().loginFailure()).isEmpty();
            assertThat(failure(connection)).contains("pileus login");
            assertThat(connector().logins().logout(cluster.current()))
                    .isEqualTo(Phrase.of("opening.logout.revoked", connection.name()));
            assertThat(cluster.api().loginFailure()).isPresent();
        }
    }

    private String failure(SavedConnection connection) throws IOException {
        return new OpeningTexts(new Messages(Language.ENGLISH, Clock.systemUTC()))
                .of(connector().open(connection));
    }

    private SavedConnection logIn() throws Exception {
        provider.approve();
        return connector().logins().begin(server.start(certificates.create("server"))).await();
    }

    private ClusterConnection open(SavedConnection connection) throws IOException {
        var opening = connector().open(connection);
        assertThat(opening).isInstanceOf(Opening.Opened.class);
        return ((Opening.Opened) opening).cluster();
    }

    private Connector connector() throws IOException {
        return new Connector(
                ConnectionBook.in(home),
                () -> new FoundRemotes(List.of(), List.of()),
                new OwnIdentity(home, certificates, "me"),
                () -> now);
    }
}
