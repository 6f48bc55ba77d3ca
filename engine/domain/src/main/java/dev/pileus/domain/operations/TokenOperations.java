package dev.pileus.domain.operations;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Manages token operations. Changes are returned as batches for the caller's transaction, so that
/// a token is consumed in the same write that grants access. Thread-safe.
public final class TokenOperations {
    private record Ended(Token token, Instant at) {}

    private final ThisMember here;
    private final EventHub events;
    private final InstantSource time;
    private final Supplier<UUID> ids;
    private final Map<String, Ended> ended = new ConcurrentHashMap<>();

    public TokenOperations(
            ThisMember here, EventHub events, InstantSource time, Supplier<UUID> ids) {
        this.here = here;
        this.events = events;
        this.time = time;
        this.ids = ids;
    }

    /// Creates a token without storing it.
    public Token draft(
            String description, Map<String, List<String>> resources, Map<String, ?> metadata) {
        var values = new TreeMap<String, JsonNode>();
        metadata.forEach((key, value) -> values.put(key, Json.mapper().valueToTree(value)));
        return new Token(
                ids.get().toString(), description, time.instant(), here.name(), resources, values);
    }

    /// Returns the batch that stores a token as issued by this member.
    public Batch store(Token token) {
        return OperationsRepository.note(here.id(), token);
    }

    /// Returns the batch that stores a token's new metadata. It fails if the token has ended.
    public Batch update(Token token) {
        return OperationsRepository.update(token);
    }

    /// Returns the pending tokens of all members, oldest first.
    public List<Token> open(Reader reader) {
        return OperationsRepository.tokens(reader);
    }

    /// Returns the batch that deletes a used, revoked or expired token. It fails if a concurrent
    /// write has deleted the token first.
    public Batch end(Token token) {
        return OperationsRepository.use(token.id());
    }

    /// Publishes the token's start event. Call after the write that stores it has succeeded.
    public void tellStarted(Token token) {
        events.publish(token.running(), "");
    }

    /// Publishes the token's end event. Call after the write that deletes it has succeeded.
    public void tellEnded(Token token) {
        var at = time.instant();
        ended.put(token.id(), new Ended(token, at));
        events.publish(token.cancelled(at), "");
    }

    /// Returns the tokens that ended on this member since the given time, and forgets older ones.
    List<Operation> endedSince(Instant moment) {
        ended.values().removeIf(end -> end.at.isBefore(moment));
        return ended.values().stream().map(end -> end.token.cancelled(end.at)).toList();
    }
}
