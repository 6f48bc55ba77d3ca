package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class JoinFailuresTest {
    @Test
    void namesTheMemberThatRefuses() {
        var reason = "10.0.0.1:8443 refuses: HTTP/1.1 403 Forbidden";
        assertThat(text(new NoLeaderException(reason)))
                .isEqualTo("Cannot reach the cluster's database: " + reason);
    }

    @Test
    void namesTheFileThatFails() {
        assertThat(text(new DatabaseException("cannot write /p/local.db: disk is full")))
                .isEqualTo("Cannot use the database: cannot write /p/local.db: disk is full");
        var denied = new AccessDeniedException("/p/global");
        assertThat(text(new UncheckedIOException("cannot rename /p/global", denied)))
                .startsWith("Cannot prepare this server: cannot rename /p/global")
                .contains("AccessDenied");
    }

    @Test
    void keepsTheWordsOfARefusal() {
        assertThat(text(new ApiException(403, "not authorized"))).isEqualTo("not authorized");
    }

    private static String text(RuntimeException failure) {
        Runnable join =
                () -> {
                    throw failure;
                };
        return catchThrowableOfType(ApiException.class, () -> JoinFailures.explain(join)).text();
    }
}
