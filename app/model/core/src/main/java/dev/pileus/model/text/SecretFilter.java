package dev.pileus.model.text;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Masks secrets in the config values and error texts that the history stores. A value that might
/// be a secret is omitted. [LogFilter] applies the same rules to logs.
public final class SecretFilter {
    /// The placeholder stored in place of a secret value.
    private static final String HIDDEN = "\u0001";

    static final String CUT = "…";
    private static final int LONGEST_VALUE = 300;
    private static final int LONGEST_TEXT = 2000;

    /// Matches the config key prefixes, such as `user.` and `raw.`, whose free-form values may hold
    /// secrets.
    private static final String FREE =
            "(?:user|raw|environment|cloud-init|smbios11|credential(?:-binary)?)\\.";

    static final String WORDS =
            "pass(?:w|phrase|\\b)|pwd|secret|token|credential|private|key|psk|bearer|cookie";

    private static final Pattern FREE_KEY =
            Pattern.compile(
                    "(?:^|\\.)(?:" + FREE + "|environment$|entrypoint$|scriptlet$)",
                    Pattern.CASE_INSENSITIVE);
    private static final Pattern SECRET_KEY =
            Pattern.compile(WORDS + "|auth|header", Pattern.CASE_INSENSITIVE);

    /// Matches the name of a secret in free text, such as a config key or a `--password` option,
    /// after which its value may follow in any form.
    static final Pattern MENTION =
            Pattern.compile(
                    "(?<![\\w/-])"
                            + FREE
                            + "[\\w.-]+|\\.entrypoint|\\bforkexec\\b|-----BEGIN|\\b(?:bearer|basic) "
                            + "|--[\\w-]{0,40}(?:"
                            + WORDS
                            + ")[\\w-]*|\\.[\\w.-]{0,40}(?:"
                            + WORDS
                            + ")[\\w.-]*|(?:"
                            + WORDS
                            + ")[\\w.-]{0,40}[\"']?\\s*[=:]",
                    Pattern.CASE_INSENSITIVE);

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern LOGIN = Pattern.compile("://\\S*@|[^\\s/:@\"]+:[^\\s/@]+@");
    private static final Pattern URL_PATH =
            Pattern.compile("(https?://[^\\s/?#\"]+)[/?#][^\\s\"]+");
    private static final Pattern QUERY = Pattern.compile("\\?[^\\s\"]*=[^\\s\"]*");
    private static final Pattern VARIABLE = Pattern.compile("\\b(?!CN=)([A-Z][A-Z0-9_]+=)\\S+");
    private static final Pattern BLOB = Pattern.compile("[A-Za-z0-9+_=]{32,}");
    private static final Pattern DIGEST =
            Pattern.compile("(?<![0-9a-f])([0-9a-f]{12})[0-9a-f]{52}(?![0-9a-f])");
    private static final Pattern PLAIN = Pattern.compile("[\\w.%/,-]{0,31}");

    /// The fixed error messages of an exec, which are safe to store because they never quote the
    /// command.
    private static final Set<String> EXEC_ERRORS =
            Set.of(
                    "Command not found",
                    "Command not executable",
                    "Instance is not running",
                    "Instance is frozen",
                    "Timed out waiting for websockets to connect");

    /// Caches by key whether it is secret, since thousands of instances have the same few keys.
    private static final Map<String, Boolean> VERDICTS = new ConcurrentHashMap<>();

    private static final int REMEMBERED = 10_000;

    private SecretFilter() {}

    /// Returns a copy of the config values with their secrets masked, for storing in the history.
    public static Map<String, String> storable(Map<String, String> values) {
        var safe = new TreeMap<String, String>();
        values.forEach((key, value) -> safe.put(key, hides(key, value) ? HIDDEN : value(value)));
        return safe;
    }

    /// Returns an exec's error message if it is a known fixed text; otherwise an empty string,
    /// since it may quote the command.
    public static String execError(String error) {
        return EXEC_ERRORS.contains(error) ? error : "";
    }

    /// Masks the secrets in a server's message, including any secret value of the given config maps
    /// that it quotes.
    public static String text(String text, List<Map<String, String>> settings) {
        var secrets =
                settings.stream()
                        .flatMap(values -> values.entrySet().stream())
                        .filter(one -> hides(one.getKey(), one.getValue()))
                        .flatMap(one -> one.getValue().lines())
                        .map(String::strip)
                        .filter(line -> line.length() > 3)
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
        var clean = text;
        for (var secret : secrets) {
            clean = clean.replace(secret, CUT);
        }
        return text(clean);
    }

    /// Removes credentials and paths from URLs, long tokens, and all that follows the name of a
    /// secret.
    public static String text(String text) {
        var clean = withoutCredentials(text, URL_PATH);
        var mention = MENTION.matcher(clean);
        if (mention.find()) {
            var head = QUOTED.matcher(clean.substring(0, mention.start())).replaceAll("\"…\"");
            clean = head + mention.group().strip() + (mention.end() < clean.length() ? " …" : "");
        }
        return BLOB.matcher(shortenDigests(clean)).replaceAll(CUT);
    }

    /// Limits the length of a text, and removes logins, queries and the values of variables.
    ///
    /// @param paths matches the URLs that lose their path; its group is the part that stays
    static String withoutCredentials(String text, Pattern paths) {
        var clean = text;
        if (clean.length() > LONGEST_TEXT) {
            // Truncates at a space, since half a secret would match no pattern.
            clean = clean.substring(0, clean.lastIndexOf(' ', LONGEST_TEXT) + 1) + CUT;
        }
        clean =
                LOGIN.matcher(clean)
                        .replaceAll(found -> (found.group().startsWith("://") ? "://" : "") + "…@");
        clean = paths.matcher(clean).replaceAll("$1/…");
        clean = QUERY.matcher(clean).replaceAll("?…");
        return VARIABLE.matcher(clean).replaceAll("$1…");
    }

    /// Shortens the SHA-256 digests in a text to 12 digits.
    public static String shortenDigests(String text) {
        return DIGEST.matcher(text).replaceAll("$1");
    }

    /// Masks the secrets inside a config value.
    public static String value(String value) {
        return PLAIN.matcher(value).matches() ? value : text(value);
    }

    /// Returns whether a config value must be left out as a whole.
    public static boolean hides(String key, String value) {
        if (VERDICTS.size() > REMEMBERED) {
            VERDICTS.clear();
        }
        return value.equals(HIDDEN)
                || value.length() > LONGEST_VALUE
                || value.contains("\n")
                || VERDICTS.computeIfAbsent(key, SecretFilter::isSecret);
    }

    private static boolean isSecret(String key) {
        boolean harmless = key.endsWith("_expiry") || key.endsWith("_authentication");
        return FREE_KEY.matcher(key).find() || (!harmless && SECRET_KEY.matcher(key).find());
    }
}
