package dev.pileus.model.settings;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Secrets;

/// Recognizes the values of server keys that must not be shown.
public final class SecretValues {

    private SecretValues() {}

    /// Returns whether every value of a key is a secret.
    public static boolean isSecret(String key) {
        return Secrets.isSecretKey(key);
    }

    public static boolean isSecret(String key, String value) {
        return Secrets.isServerSecret(key, value);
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
        return Secrets.shortened(value);
    }
}
