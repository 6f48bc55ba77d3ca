package dev.pileus.model.hosts;

import dev.pileus.base.ShellWords;
import dev.pileus.client.HostAddress;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The host of one member, which supplies `{member}` and `{address}` to commands and ssh
/// destinations. Both come from the cluster, so neither may become shell syntax or an option.
public record HostTarget(String name, String url) {
    public static final Pattern PLACEHOLDER = Pattern.compile("\\{(member|address)}");

    /// Matches values that need no shell quoting and cannot be taken for an option.
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_:][A-Za-z0-9_.:-]*");

    /// Matches programs such as `eval`, `ssh` and `sh`, which would interpret a quoted argument as
    /// code.
    private static final Pattern INTERPRETER =
            Pattern.compile(
                    "(?<![.\\w])(eval|ssh|su|trap|xargs|awk|sed|perl|python3?|(ba|da|z|k)?sh)\\b|\\(\\(");

    /// Returns whether the values that a template uses are safe without quoting.
    public boolean isPlainIn(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .allMatch(found -> PLAIN.matcher(value(found.group())).matches());
    }

    /// Fills the values in, unquoted.
    public String fill(String template) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group())));
    }

    /// Returns false if a value with special characters would be filled into a command that calls
    /// an interpreter such as `eval` or `ssh`.
    public boolean isSafeIn(String template) {
        return isPlainIn(template) || !INTERPRETER.matcher(template).find();
    }

    /// Fills the values into a command for a POSIX shell. A value with special characters is passed
    /// in a shell variable.
    public String command(String template) {
        var assignments = new LinkedHashSet<String>();
        var command = new StringBuilder();
        var found = PLACEHOLDER.matcher(template);
        while (found.find()) {
            var text = value(found.group());
            if (!PLAIN.matcher(text).matches()) {
                var variable = "PILEUS_" + found.group(1).toUpperCase(Locale.ROOT);
                assignments.add(variable + "=" + ShellWords.quoted(text) + "; ");
                text = reference(variable, template.substring(0, found.start()));
            }
            found.appendReplacement(command, Matcher.quoteReplacement(text));
        }
        return String.join("", assignments) + found.appendTail(command);
    }

    /// Returns a reference to a shell variable that expands to one word, given the quotes that the
    /// preceding text leaves open.
    private static String reference(String variable, String before) {
        char open = ' ';
        boolean escaped = false;
        for (int index = 0; index < before.length(); index++) {
            char each = before.charAt(index);
            if (!escaped && (each == '\'' || each == '"') && (open == ' ' || open == each)) {
                open = open == ' ' ? each : ' ';
            }
            escaped = !escaped && each == '\\' && open != '\'';
        }
        return switch (open) {
            case '"' -> "${" + variable + "}";
            case '\'' -> "'\"${" + variable + "}\"'";
            default -> "\"${" + variable + "}\"";
        };
    }

    private String value(String placeholder) {
        return placeholder.equals("{member}")
                ? name
                : HostAddress.tryParse(url).map(HostAddress::host).orElse("");
    }
}
