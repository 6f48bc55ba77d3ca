package dev.pileus.server.cluster;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Words the expected failures of a join. Other operations hide a reason that may contain a path,
/// but only an administrator can start a join, and needs the reason to go on.
final class JoinFailures {
    private static final Logger LOG = LoggerFactory.getLogger(JoinFailures.class);

    private JoinFailures() {}

    /// Runs a join.
    ///
    /// @throws ApiException with the reason if a database or a file fails
    static void explain(Runnable join) {
        try {
            join.run();
        } catch (NoLeaderException e) {
            throw logged(503, "Cannot reach the cluster's database: " + e.getMessage(), e);
        } catch (DatabaseException e) {
            throw logged(500, "Cannot use the database: " + e.getMessage(), e);
        } catch (UncheckedIOException e) {
            var reason = "%s (%s)".formatted(e.getMessage(), e.getCause());
            throw logged(500, "Cannot prepare this server: " + reason, e);
        }
    }

    private static ApiException logged(int status, String text, RuntimeException cause) {
        LOG.error("Cannot join the cluster", cause);
        return new ApiException(status, text);
    }
}
