package dev.pileus.domain.options;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The keys that a configuration may have, each with the rule for its value. Immutable.
public final class Options {
    private final Map<String, ValueRule> keys;
    private final SequencedMap<Pattern, ValueRule> families;
    private final Pattern unsupported;

    private Options(Builder builder) {
        keys = Map.copyOf(builder.keys);
        families = new LinkedHashMap<>(builder.families);
        unsupported = builder.unsupported;
    }

    /// Returns the validation rule for a configuration key; empty if the key is unknown.
    public Optional<ValueRule> rule(String key) {
        var rule = keys.get(key);
        if (rule != null) {
            return Optional.of(rule);
        }
        return families.entrySet().stream()
                .filter(family -> family.getKey().matcher(key).matches())
                .findFirst()
                .map(Map.Entry::getValue);
    }

    /// Returns the allowed configuration keys that were added by exact name, without those allowed
    /// by a pattern such as `user.*`.
    public Set<String> names() {
        return keys.keySet();
    }

    /// Returns the patterns of the keys that are not listed by name.
    public Set<Pattern> families() {
        return Set.copyOf(families.keySet());
    }

    public boolean knows(String key) {
        return rule(key).isPresent();
    }

    /// Returns whether the key is one that LXD or Incus supports but this server does not. Such
    /// keys are rejected rather than silently ignored.
    public boolean lacks(String key) {
        return !knows(key) && unsupported.matcher(key).matches();
    }

    /// Returns a sorted, modifiable copy with only the keys that pass the test.
    public static Map<String, String> only(Map<String, String> config, Predicate<String> keys) {
        return without(config, keys.negate());
    }

    /// Returns a sorted, modifiable copy without the keys that pass the test.
    public static Map<String, String> without(Map<String, String> config, Predicate<String> keys) {
        var rest = new TreeMap<>(config);
        rest.keySet().removeIf(keys);
        return rest;
    }

    /// Returns a sorted copy without empty values, which mean that a key is not set.
    public static Map<String, String> present(Map<String, String> config) {
        var present = new TreeMap<>(config);
        present.values().removeIf(String::isEmpty);
        return present;
    }

    public static Builder builder() {
        return new Builder();
    }

    /// Collects keys and key patterns. If several patterns match a key, the first one applies.
    public static final class Builder {
        private final Map<String, ValueRule> keys = new LinkedHashMap<>();
        private final SequencedMap<Pattern, ValueRule> families = new LinkedHashMap<>();

        private Pattern unsupported = Pattern.compile("(?!)");

        private Builder() {}

        public Builder keys(ValueRule rule, String... names) {
            for (var name : names) {
                keys.put(name, rule);
            }
            return this;
        }

        /// Sets the regular expression for the keys that LXD or Incus supports but this server does
        /// not.
        public Builder unsupported(String expression) {
            unsupported = Pattern.compile(expression);
            return this;
        }

        /// Adds a rule for all keys that match a regular expression.
        public Builder family(ValueRule rule, String expression) {
            families.put(Pattern.compile(expression), rule);
            return this;
        }

        /// Accepts the free-form `user.*` keys.
        public Builder userKeys() {
            return family(ValueRule.anything(), "user\\..+");
        }

        public Options build() {
            return new Options(this);
        }
    }
}
