package dev.pileus.model.resources.stored;

import dev.pileus.base.IpLiterals;
import java.util.List;
import java.util.regex.Pattern;

/// Knows where servers store another value than they were sent. Keys are those of [StoredValues].
final class StoredSpelling {
    /// Matches the keys for which servers replace `auto` with a value.
    private static final Pattern GENERATED =
            Pattern.compile("ipv[46]\\.address|instances\\.vm\\.cpu\\..*\\.flags");

    /// Matches the keys that OVN networks fill in again when they are unset.
    private static final Pattern REFILLED = Pattern.compile("bridge\\.mtu|network|ipv[46]\\.nat");

    /// Matches the list items in which servers trim each word and shorten each address.
    private static final Pattern NORMALIZED =
            Pattern.compile("(ingress|egress|ports|backends)\\.\\d+|target_address");

    private static final Pattern BLANK_FIELD = Pattern.compile("\\S+:=\"\\s*\"");
    private static final Pattern SEPARATORS = Pattern.compile("(:=|[=,\"\\s])+");

    private StoredSpelling() {}

    /// Returns whether a stored value is the one that was sent, in the server's spelling.
    static boolean isSame(String key, String sent, String stored) {
        if (sent.equals("auto") && GENERATED.matcher(key).matches()) {
            return !stored.isEmpty();
        }
        if (NORMALIZED.matcher(key).matches()) {
            return words(sent).equals(words(stored));
        }
        return sent.equals(stored)
                || (key.equals("description") && sent.strip().equals(stored))
                || (key.equals("location") && stored.equals("none"))
                || (key.startsWith("volatile.") && sent.isEmpty());
    }

    /// Returns whether a server may choose another value without harm: a default, or its own name
    /// of an architecture.
    static boolean isServersChoice(String key, String sent) {
        return key.equals("architecture.1") || (sent.isEmpty() && REFILLED.matcher(key).matches());
    }

    private static List<String> words(String item) {
        return SEPARATORS
                .splitAsStream(BLANK_FIELD.matcher(item).replaceAll(""))
                .filter(word -> !word.isEmpty())
                .map(IpLiterals::normalized)
                .toList();
    }
}
