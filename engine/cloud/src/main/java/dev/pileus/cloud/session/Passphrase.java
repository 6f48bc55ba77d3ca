package dev.pileus.cloud.session;

import dev.pileus.base.PackagedText;
import dev.pileus.cloud.CloudException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The words that the initiator shows and the administrator types on each server. Only [#text]
/// reveals them.
public final class Passphrase {
    /// The number of words in a generated passphrase.
    public static final int WORDS = 4;

    /// The minimum number of characters, without spaces, in a passphrase of fewer words.
    private static final int CHARACTERS = 16;

    private static final Pattern SEPARATOR = Pattern.compile("(?U)\\s+");

    static final List<String> VOCABULARY = split(PackagedText.read(Passphrase.class, "words.txt"));

    private final List<String> words;

    private Passphrase(List<String> words) {
        this.words = words;
    }

    /// Generates a passphrase of distinct random words from the built-in word list.
    public static Passphrase random(SecureRandom random) {
        return new Passphrase(
                random.ints(0, VOCABULARY.size())
                        .distinct()
                        .limit(WORDS)
                        .mapToObj(VOCABULARY::get)
                        .toList());
    }

    /// Parses a passphrase, whose words need not be in the word list. Ignores case, spacing and the
    /// full-width forms of a Japanese keyboard.
    ///
    /// @throws CloudException if it is too short, or only a part of a generated passphrase
    public static Passphrase parse(String text) {
        var words =
                split(Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT));
        boolean longSecret =
                String.join("", words).length() >= CHARACTERS && !VOCABULARY.containsAll(words);
        if (words.size() < WORDS && !longSecret) {
            throw CloudException.of("session.passphrase.short", WORDS, words.size(), CHARACTERS);
        }
        return new Passphrase(words);
    }

    /// Returns the passphrase's words that are not in the built-in word list. They are mistyped,
    /// unless a preseed has chosen them.
    public List<String> typos() {
        return words.stream().filter(word -> !VOCABULARY.contains(word)).distinct().toList();
    }

    /// Returns the words in lower case, separated by single spaces.
    public String text() {
        return String.join(" ", words);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Passphrase that && words.equals(that.words);
    }

    @Override
    public int hashCode() {
        return words.size();
    }

    @Override
    public String toString() {
        return "Passphrase[]";
    }

    private static List<String> split(String text) {
        return SEPARATOR.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
    }
}
