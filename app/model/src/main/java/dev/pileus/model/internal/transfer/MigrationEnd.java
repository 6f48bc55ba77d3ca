package dev.pileus.model.internal.transfer;

import dev.pileus.api.Operation;
import dev.pileus.base.internal.Deadline;
import dev.pileus.base.internal.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows one server's operation on a thread of its own, since a server forgets the result after
/// five seconds, during which the other one may not answer.
final class MigrationEnd implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationEnd.class);
    private static final Duration SLICE = Duration.ofSeconds(1);

    /// How long the server may be out of this computer's reach while it goes on copying.
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    private final ServerApi server;
    private final Operation started;
    private final Thread follower;
    private volatile String progress = "";
    private volatile boolean succeeded;
    private volatile Optional<Phrase> error = Optional.empty();

    MigrationEnd(ServerApi server, Operation started) {
        this.server = server;
        this.started = started;
        follower = Thread.ofVirtual().name("follow a migration").start(this::follow);
    }

    private void follow() {
        var patience = Deadline.in(OUTAGE);
        while (!succeeded && error.isEmpty()) {
            try {
                switch (server.operations().await(started, SLICE)) {
                    case OperationOutcome.StillRunning(var now) -> progress = now.progress();
                    case OperationOutcome.Succeeded _ -> succeeded = true;
                    case OperationOutcome.Failed(_, var words) ->
                            error =
                                    Optional.of(
                                            Phrase.verbatim(
                                                    words.replaceAll("secret=\\w+", "secret=…")));
                    case OperationOutcome.Forgotten _ ->
                            error = Optional.of(Phrase.of("plan.forgotten"));
                }
                patience = Deadline.in(OUTAGE);
            } catch (ClientException lost) {
                if (patience.passed() || !Retry.pause(SLICE)) {
                    error = Optional.of(ErrorTexts.of(lost));
                }
            }
        }
    }

    Operation operation() {
        return started;
    }

    String progress() {
        return progress;
    }

    boolean hasEnded() {
        return !follower.isAlive();
    }

    boolean hasSucceeded() {
        return succeeded;
    }

    boolean hasFailed() {
        return hasEnded() && !succeeded;
    }

    Optional<Phrase> error() {
        return error;
    }

    /// Makes an operation fail that still waits for its connection.
    void abandon() {
        server.migrations().abandon(started);
    }

    void cancel() {
        try {
            if (!hasEnded()) {
                server.operations().cancel(started.id());
            }
        } catch (ClientException refused) {
            LOG.debug("Cannot cancel operation {}", started.id(), refused);
        }
    }

    @Override
    public void close() {
        follower.interrupt();
    }
}
