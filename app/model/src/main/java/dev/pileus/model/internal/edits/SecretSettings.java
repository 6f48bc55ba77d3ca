package dev.pileus.model.internal.edits;

import dev.pileus.model.internal.text.Secrets;

/// Recognizes secrets in the settings of instances, profiles and other resources.
public final class SecretSettings {

    private SecretSettings() {}

    /// Returns whether a value is or holds a secret.
    ///
    /// @param key empty to judge by the value alone
    public static boolean isSecret(String key, String value) {
        return Secrets.isSecret(key, value);
    }
}
