package dev.pileus.model.transfer;

import dev.pileus.api.Operation;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;

/// Follows one server's operation on a thread of its own, since a server forgets the result after
/// five seconds, during which the other one may not answer.
final class MigrationEnd implements AutoCloseable {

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
        var end =
                new OperationWatch(server, started, running -> progress = running.progress())
                        .follow(SLICE, OUTAGE, () -> false);
        error =
                end instanceof OperationEnd.Failed(var words)
                        ? Optional.of(Phrase.verbatim(words.replaceAll("secret=\\w+", "secret=…")))
                        : end.problem();
        succeeded = end instanceof OperationEnd.Done;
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
        if (!hasEnded()) {
            new OperationWatch(server, started).cancel();
        }
    }

    @Override
    public void close() {
        follower.interrupt();
    }
}
