package dev.pileus.domain.options;

import dev.pileus.api.Flags;
import dev.pileus.base.PackagedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The keys of Incus that this server lacks, read from `unsupported-keys.txt` on first use. A scope
/// is a section of that file, such as `instance`, `nic` or `storage_dir`.
public final class UnsupportedKeys {
    private static final Map<String, List<Key>> BY_SCOPE = read();

    /// A key, and the values with which it asks for nothing.
    public record Key(String name, List<String> neutral) {
        private boolean matches(String key) {
            var first = name.indexOf('*');
            return first < 0
                    ? name.equals(key)
                    : key.startsWith(name.substring(0, first))
                            && key.endsWith(name.substring(name.lastIndexOf('*') + 1));
        }

        private boolean accepts(String value) {
            return value.isEmpty()
                    || neutral.contains(value)
                    || (ValueRule.bool().complaint(value).isEmpty()
                            && neutral.contains(Boolean.toString(Flags.isOn(value))));
        }
    }

    private UnsupportedKeys() {}

    public static boolean has(String scope, String key) {
        return find(scope, key).isPresent();
    }

    /// Returns whether the key is unsupported, but its value describes what this server does
    /// anyway.
    public static boolean asksForNothing(String scope, String key, String value) {
        return find(scope, key).filter(found -> found.accepts(value)).isPresent();
    }

    /// Returns the rule that accepts only such values; empty if the key is not listed.
    public static Optional<ValueRule> rule(String scope, String key) {
        return find(scope, key)
                .map(found ->
                        value ->
                                found.accepts(value)
                                        ? Optional.empty()
                                        : Optional.of("the key is not supported by this server"));
    }

    public static Map<String, List<Key>> all() {
        return Collections.unmodifiableMap(BY_SCOPE);
    }

    private static Optional<Key> find(String scope, String key) {
        return BY_SCOPE.getOrDefault(scope, List.of()).stream()
                .filter(listed -> listed.matches(key))
                .findFirst();
    }

    private static Map<String, List<Key>> read() {
        var scopes = new TreeMap<String, List<Key>>();
        var keys = new ArrayList<Key>();
        for (var line :
                PackagedText.read(UnsupportedKeys.class, "unsupported-keys.txt").lines().toList()) {
            if (line.startsWith("[")) {
                keys = new ArrayList<>();
                scopes.put(line.substring(1, line.length() - 1), keys);
            } else if (!line.isBlank() && !line.startsWith("#")) {
                var words = List.of(line.split(" ", -1));
                keys.add(new Key(words.getFirst(), words.subList(1, words.size())));
            }
        }
        return scopes;
    }
}
