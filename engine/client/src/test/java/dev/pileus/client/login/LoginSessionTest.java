package dev.pileus.client.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.StandInProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import okhttp3.Headers;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginSessionTest {
    private static final String METADATA = "/.well-known/openid-configuration";
    @TempDir Path home;
    private final StandInProvider provider = StandInProvider.start();
    private final LoginChallenge challenge =
            LoginChallenge.in(Headers.of(provider.incusHeaders())).orElseThrow();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void pollsEveryFiveSecondsByDefaultAndSlowsDownUntilTheCodeExpires() throws Exception {
        provider.answerOnce(
                "/device",
                200,
                "{\"verification_uri\":\"https://id.test\",\"device_code\":\"d\",\"user_code\":\"u\",\"expires_in\":20}");
        provider.answerOnce("/token", 400, "{\"error\":\"slow_down\"}");
        var flow = session().begin(challenge);
        var pauses = new ArrayList<Long>();
        assertFails(
                LoginProblem.CODE_EXPIRED,
                () -> flow.await(pause -> pauses.add(pause.toSeconds()) && pass(pause)));
        assertThat(pauses).containsExactly(5L, 10L, 10L);
    }

    @Test
    void pollsLessOftenAfterAFailedRequest() throws Exception {
        provider.answerOnce(
                "/device",
                200,
                "{\"verification_uri\":\"https://id.test\",\"device_code\":\"d\",\"user_code\":\"u\",\"expires_in\":10}");
        provider.answerOnce("/token", 502, "Bad gateway");
        var flow = session().begin(challenge);
        var pauses = new ArrayList<Long>();
        assertFails(
                LoginProblem.CODE_EXPIRED,
                () -> flow.await(pause -> pauses.add(pause.toSeconds()) && pass(pause)));
        assertThat(pauses).containsExactly(5L, 10L);
    }

    @Test
    void refusesALoginWithoutCodesOrWithAnotherTypeOfToken() {
        provider.answerOnce("/device", 200, "{\"verification_uri\":\"https://id.test\"}");
        assertThatThrownBy(() -> session().begin(challenge)).hasMessageContaining("no code");
        provider.answerOnce("/token", 200, "{\"access_token\":\"a\",\"token_type\":\"DPoP\"}");
        assertFails(LoginProblem.DENIED, () -> session().begin(challenge).await(this::pass));
        assertFails(LoginProblem.ENDED, () -> session().require());
    }

    @Test
    void keepsTheLoginIfANewOneIsDenied() throws Exception {
        provider.answerOnce("/token", 502, "Bad gateway");
        var session = loggedIn();
        provider.deny();
        assertFails(LoginProblem.DENIED, () -> session.begin(challenge).await(this::pass));
        assertAccepted(session.current(true));
    }

    @Test
    void refusesAnotherIssuerAndAddressesWithoutTls() {
        provider.answerOnce(METADATA, 200, "{\"issuer\":\"https://other.test\"}");
        assertThatThrownBy(() -> session().begin(challenge)).hasMessageContaining("another issuer");
        provider.answerOnce(
                "/device",
                200,
                "{\"verification_uri\":\"file:///page\",\"device_code\":\"d\",\"user_code\":\"u\"}");
        assertFails(LoginProblem.DENIED, () -> session().begin(challenge));
        assertFails(LoginProblem.DENIED, () -> ProviderClient.secure("http://id.test"));
    }

    @Test
    void readsTheScopesOfEachProduct() {
        assertThat(challenge.scope()).isEqualTo("openid offline_access");
        assertThat(scope("X-Incus-OIDC-", "scopes", "openid, email")).isEqualTo("openid email");
        assertThat(scope("X-LXD-OIDC-", "scopes", "[\"openid\",\"api://x/y\"]"))
                .isEqualTo("openid api://x/y");
        assertThat(scope("X-LXD-OIDC-", "groups-claim", "teams"))
                .isEqualTo("openid email offline_access profile teams");
    }

    @Test
    void refreshesOnceForManySessions() throws Exception {
        loggedIn();
        pass(Duration.ofHours(1));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<StoredLogin> use = () -> session().current(true);
            for (var result : threads.invokeAll(Collections.nCopies(16, use))) {
                assertAccepted(result.get());
            }
        }
        assertThat(provider.received("refresh_token")).hasSize(1);
    }

    @Test
    void refreshesEarlierForAnUpload() throws Exception {
        var session = loggedIn();
        pass(Duration.ofMinutes(3));
        assertThat(session.current(true)).isNotEqualTo(session.current(false));
    }

    @Test
    void keepsARefreshTokenThatIsNotRotated() throws Exception {
        var before = loggedIn().current(true).tokens();
        pass(Duration.ofHours(1));
        provider.answerOnce("/token", 200, "{\"access_token\":\"new\"}");
        assertThat(session().current(true).tokens().refresh()).isEqualTo(before.refresh());
    }

    @ParameterizedTest
    @CsvSource({
        "503,<html>",
        "403,<html>",
        "200,<html>",
        "429,{\"error\":\"limit\"}",
        "400,{\"error\":\"temporarily_unavailable\"}"
    })
    void outlastsAnOutage(int status, String body) throws Exception {
        var session = loggedIn();
        pass(Duration.ofSeconds(295));
        provider.answerOnce("/token", status, body);
        assertAccepted(session.current(true));
        pass(Duration.ofSeconds(6));
        assertFails(LoginProblem.PROVIDER_UNAVAILABLE, session::require);
        pass(Duration.ofSeconds(6));
        assertAccepted(session.current(true));
        assertThat(provider.received("refresh_token")).hasSize(2);
    }

    @Test
    void endsAfterARefusalWithoutQuotingTheToken() throws Exception {
        var token = loggedIn().current(true).tokens().refresh();
        pass(Duration.ofHours(1));
        provider.answerOnce(
                "/token",
                400,
                "{\"error\":\"invalid_grant\",\"error_description\":\"" + token + "\"}");
        assertFails(LoginProblem.ENDED, session()::require);
        assertFails(LoginProblem.ENDED, session()::require);
    }

    @Test
    void sendsNoRefreshTokenWhenTheServerNamesAnotherIssuer() throws Exception {
        var session = loggedIn();
        var other = new LoginChallenge(provider.issuer() + "/other", "incus", "incus", "", false);
        assertFails(LoginProblem.ENDED, () -> session.afterRejection(session.current(true), other));
        assertThat(provider.received("refresh_token")).isEmpty();
    }

    @Test
    void storesForTheOwnerWithAVersionAndTheCluster() throws Exception {
        var login = loggedIn().current(true);
        assertThat(login + " " + login.tokens()).doesNotContain(StandInProvider.SECRET);
        try (var files = Files.newDirectoryStream(home.resolve("logins"), "*.json")) {
            var file = files.iterator().next();
            assertThat(Files.getPosixFilePermissions(file))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            var text = Files.readString(file);
            for (var useless : List.of(text.replace("prod", "test"), text.substring(0, 99), "")) {
                Files.writeString(file, useless);
                assertFails(LoginProblem.ENDED, session()::require);
            }
            Files.writeString(file, text.replaceFirst("1", "2"));
            assertFails(LoginProblem.STORE_UNUSABLE, session()::require);
        }
    }

    @Test
    void logsOutEvenIfTheRevocationFails() throws Exception {
        var token = loggedIn().current(true).tokens().refresh();
        assertThat(session().logout()).isEqualTo(LoginSession.Logout.REVOKED);
        assertThat(provider.received("token")).containsExactly(token);
        provider.answerOnce("/revoke", 503, "");
        assertThat(loggedIn().logout()).isEqualTo(LoginSession.Logout.REVOCATION_FAILED);
        assertThat(session().logout()).isEqualTo(LoginSession.Logout.NOT_LOGGED_IN);
    }

    private static String scope(String prefix, String header, String value) {
        return LoginChallenge.in(Headers.of(prefix + "issuer", "i", prefix + header, value))
                .orElseThrow()
                .scope();
    }

    private void assertAccepted(StoredLogin login) {
        assertThat(provider.accepts("Bearer " + login.tokens().access())).isTrue();
    }

    private static void assertFails(LoginProblem problem, ThrowingCallable action) {
        assertThatThrownBy(action)
                .hasMessageNotContaining(StandInProvider.SECRET)
                .isInstanceOfSatisfying(
                        OidcException.class,
                        failed -> assertThat(failed.problem()).isEqualTo(problem));
    }

    private boolean pass(Duration length) {
        now = now.plus(length);
        return true;
    }

    private LoginSession loggedIn() throws Exception {
        var session = session();
        provider.approve();
        session.begin(challenge).await(this::pass);
        return session;
    }

    private LoginSession session() {
        return new LoginSession(
                new LoginFile(home.resolve("logins"), "prod"),
                new ProviderClient((_, direct) -> List.of(direct)),
                () -> now);
    }
}
