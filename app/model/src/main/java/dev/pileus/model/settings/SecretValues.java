package dev.pileus.model.settings;

import dev.pileus.model.text.Phrase;
import java.util.regex.Pattern;

/// Recognizes the values of server keys that must not be shown.
public final class SecretValues {

    private static final Pattern SECRET_KEY =
            Pattern.compile(
                    "(?i).*(password|passwd|passphrase|secret).*|.*[._-](token|key|credential)"
                            + "|acme\\.provider\\.environment");

    /// Matches a URL that holds a password, such as that of a proxy.
    private static final Pattern WITH_PASSWORD =
            Pattern.compile("(\\w+://)?[^/@\\s:]*:[^/@\\s]+@\\S+");

    private static final int LONGEST_SHOWN = 60;

    private SecretValues() {}

    /// Returns whether every value of a key is a secret.
    public static boolean isSecret(String key) {
        return !key.endsWith("public_key") && SECRET_KEY.matcher(key).matches();
    }

    public static boolean isSecret(String key, String value) {
        return !value.isEmpty() && (isSecret(key) || WITH_PASSWORD.matcher(value).matches());
    }

    /// Returns whether a server reports only that the key is set, in place of its value.
    static boolean isMasked(String key, String reported) {
        return isSecret(key) && reported.equals("true");
    }

    /// Returns a value in one short line; a placeholder for a secret, and the default for an unset
    /// key.
    public static Phrase shown(String key, String value) {
        if (value.isEmpty()) {
            var usual = ServerKeys.defaultOf(key);
            return usual.isEmpty()
                    ? Phrase.of("settings.value.unset")
                    : Phrase.of("settings.value.default", usual);
        }
        if (isSecret(key, value)) {
            return Phrase.of("settings.value.secret");
        }
        long lines = value.lines().count();
        if (lines > 1) {
            return Phrase.of("settings.value.lines", lines);
        }
        return Phrase.verbatim(
                value.length() > LONGEST_SHOWN ? value.substring(0, LONGEST_SHOWN) + "…" : value);
    }
}
