package dev.pileus.client.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Opens the login, with invented tokens, that a release saved with [#main].
class ReleasedLoginTest {
    private static final String CLUSTER = "0a".repeat(32);
    private static final StoredLogin LOGIN =
            new StoredLogin(
                    new LoginChallenge("https://id.example", "console", "incus", "openid", true),
                    "https://id.example/token",
                    "https://id.example/revoke",
                    new StoredLogin.Tokens(
                            "access",
                            "refresh",
                            Instant.parse("2026-01-04T02:00:00Z"),
                            Instant.parse("2026-01-04T03:00:00Z")),
                    "session=1");

    static void main(String[] arguments) throws IOException {
        new LoginFile(Path.of(arguments[0], "logins"), CLUSTER).write(LOGIN);
    }

    @Test
    void findsTheLoginOfItsClusterWithEveryValue() throws IOException {
        var folder = Path.of("src/test/resources/released/92f43582/logins");

        assertThat(LoginFile.clustersIn(folder)).containsExactly(CLUSTER);
        assertThat(new LoginFile(folder, CLUSTER).read()).contains(LOGIN);
    }
}
