package dev.pileus.model.text;

import java.util.regex.Pattern;

/// Recognizes secrets in settings, and keeps them out of texts.
public final class Secrets {
    private static final Pattern SECRET_KEY =
            Pattern.compile(
                    "(?i).*(password|passwd|passphrase|secret).*|.*[._-](token|key|credential|hmac)"
                            + "|acme\\.provider\\.environment");

    /// Matches a URL that holds a password, such as that of a proxy.
    private static final Pattern WITH_PASSWORD =
            Pattern.compile("(\\w+://)?[^/@\\s:]*:[^/@\\s]+@\\S+");

    /// Matches secrets inside a longer text, such as cloud-init's user data.
    private static final Pattern SECRET_TEXT =
            Pattern.compile("PRIVATE KEY-----|(?i:passw(or)?d)\"?[:=]");

    /// Matches settings that commonly carry a secret in a form that cannot be recognized.
    private static final Pattern SECRET_SETTING =
            Pattern.compile(
                    "environment\\..*(?i:pass|pwd|key|secret|token|credential).*|.*\\.entrypoint");

    private static final int LONGEST_SHOWN = 60;

    private Secrets() {}

    /// Returns whether every value of a key is a secret.
    public static boolean isSecretKey(String key) {
        return !key.endsWith("public_key") && SECRET_KEY.matcher(key).matches();
    }

    /// Returns whether the value of a server key is a secret.
    public static boolean isServerSecret(String key, String value) {
        return !value.isEmpty() && (isSecretKey(key) || WITH_PASSWORD.matcher(value).matches());
    }

    /// Returns whether a setting of any object is or holds a secret.
    ///
    /// @param key empty to judge by the value alone
    public static boolean isSecret(String key, String value) {
        return isServerSecret(key, value)
                || (!value.isEmpty() && SECRET_SETTING.matcher(key).matches())
                || SECRET_TEXT.matcher(value).find();
    }

    /// Returns the setting of any object in one short line, or a placeholder for a secret.
    public static Phrase shown(String key, String value) {
        return isSecret(key, value) ? Phrase.of("settings.value.secret") : shortened(value);
    }

    /// Returns a value that is no secret in one short line.
    public static Phrase shortened(String value) {
        long lines = value.lines().count();
        if (lines != 1) {
            return lines == 0
                    ? Phrase.of("settings.value.unset")
                    : Phrase.of("settings.value.lines", lines);
        }
        return Phrase.verbatim(
                value.length() > LONGEST_SHOWN ? value.substring(0, LONGEST_SHOWN) + "…" : value);
    }
}
