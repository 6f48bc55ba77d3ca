package dev.pileus.model.internal.edits;

import dev.pileus.model.settings.SecretValues;
import java.util.regex.Pattern;

/// Recognizes secrets in the settings of instances, profiles and other resources.
public final class SecretSettings {
    /// Matches secrets inside a longer text, such as cloud-init's user data.
    private static final Pattern SECRET_TEXT =
            Pattern.compile("PRIVATE KEY-----|(?i:passw(or)?d)\"?[:=]");

    /// Matches settings that commonly carry a secret in a form that cannot be recognized.
    private static final Pattern SECRET_SETTING =
            Pattern.compile(
                    "environment\\..*(?i:pass|pwd|key|secret|token|credential).*|.*\\.entrypoint");

    private SecretSettings() {}

    /// Returns whether a value is or holds a secret.
    ///
    /// @param key empty to judge by the value alone
    public static boolean isSecret(String key, String value) {
        return SecretValues.isSecret(key, value)
                || (!value.isEmpty() && SECRET_SETTING.matcher(key).matches())
                || SECRET_TEXT.matcher(value).find();
    }
}
