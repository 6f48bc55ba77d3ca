package dev.pileus.model.resources.stored;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// An object on a server, about which a plan states postconditions.
///
/// @param name the subject of a sentence
/// @param reader returns the object's [StoredValues]; empty, or a 404, if it does not exist
public record Stored(Phrase name, Function<Reading, Optional<Map<String, String>>> reader) {
    private static final int MOST_SHOWN = 3;
    private static final Phrase REMEDY = Phrase.of("stored.remedy");

    public Postcondition exists() {
        return has(Map.of());
    }

    public Postcondition isGone() {
        return new Check(
                Phrase.of("stored.gone", name),
                now ->
                        read(now).isEmpty()
                                ? ResultFinding.holds()
                                : ResultFinding.differs(Phrase.of("stored.remains", name), REMEDY));
    }

    /// Expects these values, of which an empty one must be unset. Other values are not compared.
    public Postcondition has(Map<String, String> sent) {
        return new Check(
                Phrase.of(sent.isEmpty() ? "stored.exists" : "stored.has", name),
                now ->
                        read(now)
                                .map(stored -> compare(sent, stored))
                                .orElseGet(() ->
                                        ResultFinding.differs(
                                                Phrase.of("stored.missing", name), REMEDY)));
    }

    /// Expects a new object with these values. The server may fill in the empty ones.
    public Postcondition isCreatedWith(Map<String, String> sent) {
        var given = new TreeMap<>(sent);
        given.values().removeIf(String::isEmpty);
        return has(given);
    }

    /// Expects those of the values that the object does not have before the change, and the removal
    /// of all others.
    public Postcondition isReplacedBy(Map<String, String> sent) {
        return new WithBaseline(
                has(sent),
                before -> has(StoredValues.changed(read(before).orElse(Map.of()), sent)));
    }

    /// Expects those of the values whose keys the object does not have before the change.
    public Postcondition gains(Map<String, String> sent) {
        return new WithBaseline(
                exists(),
                before -> {
                    var added = new TreeMap<>(sent);
                    added.keySet().removeAll(read(before).orElse(Map.of()).keySet());
                    return has(added);
                });
    }

    private Optional<Map<String, String>> read(Reading now) {
        try {
            return reader.apply(now);
        } catch (ClientException failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private ResultFinding compare(Map<String, String> sent, Map<String, String> stored) {
        var keys =
                sent.entrySet().stream()
                        .filter(one ->
                                !StoredSpelling.isSame(
                                        one.getKey(), one.getValue(), value(stored, one.getKey())))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        if (keys.isEmpty()) {
            return ResultFinding.holds();
        }
        var text = Phrase.of("stored.differs", name, describe(keys, sent, stored));
        return keys.stream().allMatch(key -> StoredSpelling.isServersChoice(key, value(sent, key)))
                ? ResultFinding.noted(text)
                : ResultFinding.differs(text, REMEDY);
    }

    private static Phrase describe(
            List<String> keys, Map<String, String> sent, Map<String, String> stored) {
        var values =
                keys.stream()
                        .map(key ->
                                Phrase.of(
                                        "stored.values",
                                        key,
                                        Secrets.shown(key, value(stored, key)),
                                        Secrets.shown(key, value(sent, key))))
                        .toList();
        return new Phrase.Told(messages ->
                messages.text(
                        Phrase.firstOf(
                                values.stream().map(messages::text).toList(), MOST_SHOWN, "; ")));
    }

    private static String value(Map<String, String> values, String key) {
        return values.getOrDefault(key, "");
    }

    /// Returns a postcondition for a change that may end this console's access.
    ///
    /// @param meaning returns what a failed read shows; empty if it shows nothing
    public static Postcondition ifUnread(
            Postcondition stated, Function<ClientException, Optional<ResultFinding>> meaning) {
        return new Check(
                stated.expected(),
                now -> {
                    try {
                        return stated.check(now);
                    } catch (ClientException failure) {
                        return meaning.apply(failure).orElseThrow(() -> failure);
                    }
                });
    }

    /// A postcondition with a comparison of its own.
    public record Check(Phrase expected, Function<Reading, ResultFinding> comparison)
            implements Postcondition {
        @Override
        public ResultFinding check(Reading now) {
            return comparison.apply(now);
        }
    }

    /// A postcondition that depends on the state before the change.
    ///
    /// @param otherwise is checked if that state is not known
    public record WithBaseline(Postcondition otherwise, Function<Reading, Postcondition> derived)
            implements Postcondition {
        @Override
        public Phrase expected() {
            return otherwise.expected();
        }

        @Override
        public ResultFinding check(Reading now) {
            return otherwise.check(now);
        }

        @Override
        public Postcondition withBaseline(Reading before) {
            return derived.apply(before);
        }
    }
}
