package dev.pileus.model.text;

import static dev.pileus.model.text.SecretFilter.CUT;
import static dev.pileus.model.text.SecretFilter.WORDS;

import dev.pileus.base.TerminalText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Masks secrets in logs by the rules of [SecretFilter], but line by line. It also finds keys that
/// span lines, and keeps stack frames, file names, API paths and the system's errors.
public final class LogFilter {
    private static final Pattern FRAME =
            Pattern.compile(
                    "\\s*at [\\w.$/@<>-]+\\((?:\\w+\\.\\w+(?::\\d+)?|Native Method|Unknown Source)\\)");
    private static final Pattern PEM = Pattern.compile("-----BEGIN.*?(?:-----END[A-Z ]*-*|$)");
    private static final Pattern PEM_END =
            Pattern.compile("(?<![\\w+/=\\\\\\s])[\\w+/=\\\\\\s]*+-----END[A-Z ]*-*");
    private static final Pattern LAST_WORD = Pattern.compile("(?<!\\S)\\S+\\s*$");
    private static final Pattern BASE64_LINE = Pattern.compile("\\s*[A-Za-z0-9+/=]{12,}\\s*");

    private static final Pattern AWAITS_VALUE =
            Pattern.compile("(?i)(?:" + WORDS + ")\\w{0,40}\"?\\s?[:=][\\s|>-]*$");
    private static final Pattern FOREIGN_PATH =
            Pattern.compile("(https?://[^\\s/?#\"]+)(?!/1\\.0\\b|/internal/)[/?#][^\\s\"]+");

    /// Adds the forms in which logs quote JSON, headers and command lines.
    private static final Pattern MENTION =
            Pattern.compile(
                    SecretFilter.MENTION
                            + "|(?:"
                            + WORDS
                            + ")[\\w.-]{0,40}\\\\+\"\\s*:|authorization\\W{0,3}[:=]|\\bsshpass\\b"
                            + "|(?:password|passphrase|secret|token)(?= \\\\*[\"'])",
                    Pattern.CASE_INSENSITIVE);

    /// Matches a mention that is the name of a key's file, an exception, or a host with its port.
    private static final Pattern MERE_NAME =
            Pattern.compile(
                    "(?<=cluster|server|client)\\.key\\b(?!\\\\*\"?=|\\\\*\":)|[\\w.$]*Exception\\b|[\\w-]*\\.[\\w.-]+:\\d{1,5}\\b");

    private static final Pattern QUOTED_VALUE = Pattern.compile("(?<= )(\\\\*[\"']).*?\\1");

    /// Matches fixed error texts, which stay even after the name of a secret.
    private static final Pattern SYSTEM_ERROR =
            Pattern.compile(
                    "(?i)no space left on device|disk is full|quota exceeded|permission denied|read-only file system"
                            + "|no such file or directory|certificate has expired|connection refused|disk image is malformed"
                            + "|operation not permitted|input/output error|too many open files|address already in use"
                            + "|cannot assign requested address|no such host|cannot allocate memory|invalid argument"
                            + "|private key does not match public key|executable file not found|no such (?:device|process)");

    /// Matches a digest that is known to be a fingerprint. The secret of a token has the same form.
    private static final Pattern FINGERPRINT =
            Pattern.compile(
                    "((?:fingerprint\\W{1,5}|Invalid client certificate[^(]*\\()[0-9a-f]{12})[0-9a-f]{52}");

    /// Matches JSON in base64, as in tokens and JWTs, and padded base64, as in the keys of Ceph and
    /// restic.
    private static final Pattern TOKEN =
            Pattern.compile("eyJ[\\w+/=.-]{9,}|(?<![\\w+/])[\\w+/]{20,}+=(?:=|(?![\\w\"]))");

    private static final Pattern LONG_WORD = Pattern.compile("[\\w+/-]{20,}=*");
    private static final Pattern UNBROKEN = Pattern.compile("[A-Za-z0-9+]{32,}+(?<!Exception)");

    /// Matches three capitals that begin no word, which tell base64 from a path or a name.
    private static final Pattern RANDOM =
            Pattern.compile("(?=.*[a-z])(?!.*Exception$)(?>.*?[A-Z](?![a-z]{2})){3}");

    /// Matches a suffix such as `-SNAPSHOT`, whose capitals are no sign of base64.
    private static final Pattern CAPITAL_SUFFIX = Pattern.compile("-[A-Z]{3,8}\\d*\\b");

    private LogFilter() {}

    /// Returns a text without its secrets and control characters, and without a final line end.
    public static String text(String text) {
        return String.join("\n", lines(text.lines().toList()));
    }

    /// Masks consecutive lines, and returns one line for each.
    public static List<String> lines(List<String> lines) {
        var masked = new ArrayList<String>();
        for (int index = 0; index < lines.size(); index++) {
            var previous = index == 0 ? "" : lines.get(index - 1);
            var next = index + 1 == lines.size() ? "" : lines.get(index + 1);
            masked.add(line(previous, TerminalText.block(lines.get(index)), next));
        }
        return masked;
    }

    private static String line(String previous, String line, String next) {
        if (FRAME.matcher(line).matches()) {
            return line;
        }
        if (BASE64_LINE.matcher(line).matches() || AWAITS_VALUE.matcher(previous).find()) {
            return CUT;
        }
        var clean = PEM_END.matcher(PEM.matcher(line).replaceAll(CUT)).replaceAll(CUT);
        if ((next.contains("-----END") && !next.contains("-----BEGIN"))
                || BASE64_LINE.matcher(next).matches()) {
            // The last line of a key, or a cut first one, may be too short to be recognized by
            // itself.
            clean = LAST_WORD.matcher(clean).replaceAll(CUT);
        }
        clean = cutAfterMention(SecretFilter.withoutCredentials(clean, FOREIGN_PATH));
        clean = FINGERPRINT.matcher(clean).replaceAll("$1");
        clean = TOKEN.matcher(clean).replaceAll(CUT);
        return LONG_WORD.matcher(clean).replaceAll(LogFilter::unlessRandom);
    }

    private static String cutAfterMention(String line) {
        var mention = MENTION.matcher(line);
        var name = MERE_NAME.matcher(line).useTransparentBounds(true);
        while (mention.find()) {
            if (!name.region(mention.start(), line.length()).lookingAt()) {
                var head = QUOTED_VALUE.matcher(line.substring(0, mention.start())).replaceAll(CUT);
                var error = SYSTEM_ERROR.matcher(line);
                return head
                        + mention.group().strip()
                        + (mention.end() < line.length() ? " " + CUT : "")
                        + (error.find(mention.end()) ? " " + error.group() : "");
            }
        }
        return line;
    }

    private static String unlessRandom(MatchResult word) {
        return RANDOM.matcher(CAPITAL_SUFFIX.matcher(word.group()).replaceAll("")).lookingAt()
                ? CUT
                : UNBROKEN.matcher(word.group()).replaceAll(CUT);
    }
}
