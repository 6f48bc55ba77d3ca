package dev.pileus.model.change.readback;

import dev.pileus.client.ServerApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One round of reads from the server, which the postconditions of a plan share. Thread-safe.
public final class Reading {
    private final @Nullable ServerApi server;
    private final Map<Object, CompletableFuture<Object>> answers;
    private final Duration sinceChange;

    /// Starts a round in which nothing has been read.
    public Reading(@Nullable ServerApi server) {
        this(server, new ConcurrentHashMap<>(), Duration.ZERO);
    }

    private Reading(
            @Nullable ServerApi server,
            Map<Object, CompletableFuture<Object>> answers,
            Duration sinceChange) {
        this.server = server;
        this.answers = answers;
        this.sinceChange = sinceChange;
    }

    /// Returns the server, for a read that no other postcondition needs.
    public ServerApi server() {
        return Objects.requireNonNull(server, "This run has no server");
    }

    /// Returns the time from the end of the postcondition's step to the start of this round.
    public Duration sinceChange() {
        return sinceChange;
    }

    /// Reads once per round; other callers get the same answer or the same exception.
    ///
    /// @param query is identified by its place in the code together with `arguments`
    /// @param arguments every value that the query captures
    @SuppressWarnings("unchecked") // The key holds the query's class, which determines the type.
    public <T> T shared(Function<ServerApi, T> query, Object... arguments) {
        var mine = new CompletableFuture<Object>();
        var earlier = answers.putIfAbsent(List.of(query.getClass(), List.of(arguments)), mine);
        if (earlier == null) {
            mine.completeAsync(() -> query.apply(server()), Runnable::run);
        }
        try {
            return (T) (earlier == null ? mine : earlier).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    /// Returns this round as seen by a postcondition whose step ended `elapsed` ago.
    public Reading after(Duration elapsed) {
        return new Reading(server, answers, elapsed);
    }
}
