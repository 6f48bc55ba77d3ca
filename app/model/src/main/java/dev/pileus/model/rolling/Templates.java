package dev.pileus.model.rolling;

import dev.pileus.base.ShellWords;
import dev.pileus.model.hosts.HostAccess.Host;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.MemberPlaceholders;
import dev.pileus.model.hosts.SshArguments;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Fills a member's name and address into commands and ssh destinations. Both come from the
/// cluster, so neither may become shell syntax or an option.
final class Templates {
    /// Matches programs such as `eval`, `ssh` and `sh`, which would interpret a quoted argument as
    /// code.
    private static final Pattern INTERPRETER =
            Pattern.compile(
                    "(?<![.\\w])(eval|ssh|su|trap|xargs|awk|sed|perl|python3?|(ba|da|z|k)?sh)\\b|\\(\\(");

    private Templates() {}

    /// Fills the member's name and address into a command for a POSIX shell. A value with special
    /// characters is passed in a shell variable.
    static String command(String template, MemberRun member) {
        var variables = new LinkedHashSet<String>();
        var command =
                MemberPlaceholders.PLACEHOLDER
                        .matcher(template)
                        .replaceAll(found -> {
                            var value = fill(found.group(), member);
                            if (hasPlainValues(found.group(), member)) {
                                return value;
                            }
                            var name = "PILEUS_" + found.group(1).toUpperCase(Locale.ROOT);
                            variables.add(name + "=" + ShellWords.quoted(value) + "; ");
                            return Matcher.quoteReplacement(
                                    reference(name, template.substring(0, found.start())));
                        });
        return String.join("", variables) + command;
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

    /// Returns false if a member name or address with special characters would be filled into a
    /// command that calls an interpreter such as `eval` or `ssh`.
    static boolean isSafeFromShellInjection(String template, MemberRun member) {
        return hasPlainValues(template, member) || !INTERPRETER.matcher(template).find();
    }

    static boolean hasPlainValues(String template, MemberRun member) {
        return new MemberPlaceholders(member.name(), member.url()).arePlainIn(template);
    }

    /// Returns the `ssh` arguments for a member; empty if they name no host, or a filled-in value
    /// is not a valid host name.
    static Optional<String> destination(Host host, MemberRun member) {
        var template = host.destination().strip();
        if (host.way() != Way.SSH || !hasPlainValues(template, member)) {
            return Optional.empty();
        }
        var filled = fill(template, member);
        return Optional.of(filled).filter(Templates::namesHost);
    }

    /// Returns whether `ssh` arguments end with a word that is no option.
    static boolean namesHost(String arguments) {
        var words = SshArguments.split(arguments);
        return !words.isEmpty() && words.getLast().matches("[^-].*");
    }

    /// Returns the daemon's state directory on a member's host, unquoted; callers quote it for the
    /// shell.
    static String directory(RollingRequest request, MemberRun member) {
        return fill(request.commands().stateDirectory().strip(), member);
    }

    private static String fill(String template, MemberRun member) {
        return new MemberPlaceholders(member.name(), member.url()).fill(template);
    }
}
