package dev.pileus.desktop.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;

/// A search query as lower-case words, all of which must occur in a matching text.
public record SearchQuery(List<String> words) {
    private static final String TAG = "tag:";
    private static final int WHOLE = 0;
    private static final int START = 1;
    private static final int START_OF_WORD = 2;
    private static final int INSIDE = 3;

    public SearchQuery {
        words = List.copyOf(words);
    }

    /// Splits the input into lower-case words at white space, including the ideographic space.
    public static SearchQuery parse(String typed) {
        return new SearchQuery(
                Arrays.stream(typed.toLowerCase(Locale.ROOT).split("[\\s\\u3000]+", -1))
                        .filter(word -> !word.isEmpty())
                        .toList());
    }

    public boolean isEmpty() {
        return words.isEmpty();
    }

    /// Returns the names in the words `tag:NAME`.
    public List<String> tags() {
        return words.stream()
                .filter(word -> word.startsWith(TAG))
                .map(word -> word.substring(TAG.length()))
                .toList();
    }

    public SearchQuery withoutTags() {
        return new SearchQuery(words.stream().filter(word -> !word.startsWith(TAG)).toList());
    }

    /// Scores a text; lower is better. Each word adds 0 for an exact match, 1 for a prefix, 2 for
    /// the start of a later word and 3 for any other position. A text that equals the whole query
    /// scores 0. Empty if a word does not occur.
    public OptionalInt distance(String text) {
        var lower = text.toLowerCase(Locale.ROOT);
        int distance = 0;
        for (var word : words) {
            int at = distance(word, lower);
            if (at < 0) {
                return OptionalInt.empty();
            }
            distance += at;
        }
        boolean whole = words.size() > 1 && lower.equals(String.join(" ", words));
        return OptionalInt.of(whole ? WHOLE : distance);
    }

    /// Returns whether one of the query's words equals `name`, ignoring case.
    public boolean hasWord(String name) {
        for (var word : words) {
            if (word.equalsIgnoreCase(name)) {
                return true;
            }
        }
        return false;
    }

    /// Returns this query without the words that occur in `text`.
    public SearchQuery without(String text) {
        var lower = text.toLowerCase(Locale.ROOT);
        var rest = new ArrayList<>(words);
        return rest.removeIf(lower::contains) ? new SearchQuery(rest) : this;
    }

    private static int distance(String word, String text) {
        int at = text.indexOf(word);
        if (at < 0) {
            return -1;
        }
        if (at == 0) {
            return text.length() == word.length() ? WHOLE : START;
        }
        return Character.isLetterOrDigit(text.charAt(at - 1)) ? INSIDE : START_OF_WORD;
    }
}
