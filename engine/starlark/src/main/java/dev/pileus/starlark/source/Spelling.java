package dev.pileus.starlark.source;

import java.util.Collection;
import java.util.Locale;
import java.util.stream.IntStream;

/// Suggests the name that a misspelt one was meant to be.
public final class Spelling {
    /// The maximum length of a name that gets a spelling suggestion, since the comparison takes
    /// quadratic time.
    private static final int LONGEST = 64;

    private Spelling() {}

    /// Returns ` (did you mean NAME?)` for the nearest candidate, or the empty string if all differ
    /// in half of the letters or more. Ignores case and underscores.
    ///
    /// @param prefix precedes the name in the suggestion
    public static String hint(String name, Collection<String> candidates, String prefix) {
        if (name.length() > LONGEST) {
            return "";
        }
        var wanted = fold(name);
        int least = (wanted.length() + 1) / 2;
        var hint = "";
        for (var candidate : candidates) {
            int distance = candidate.length() > LONGEST ? least : distance(wanted, fold(candidate));
            if (distance < least) {
                least = distance;
                hint = " (did you mean " + prefix + candidate + "?)";
            }
        }
        return hint;
    }

    private static String fold(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /// Returns the Levenshtein distance.
    private static int distance(String from, String to) {
        var row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }
}
