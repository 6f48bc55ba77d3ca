package dev.pileus.model.hosts;

import java.io.File;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits the options and the destination that a user has typed for `ssh`.
///
/// Single and double quotes keep spaces. A backslash is an ordinary character on every platform,
/// since it separates the folders of Windows. So is a quote without a partner, as in `O'Brien`.
public final class SshArguments {
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|\\S)++");

    private SshArguments() {}

    public static List<String> split(String typed) {
        return WORD.matcher(typed).results().map(word -> unquoted(word.group())).toList();
    }

    /// Returns the words as `ProcessBuilder` needs them for `ssh` to receive them unchanged.
    public static List<String> forProcess(String typed) {
        return File.separatorChar == '/' ? split(typed) : forWindowsProcess(typed);
    }

    /// Escapes double quotes for the C runtime of Windows, which Java does not.
    static List<String> forWindowsProcess(String typed) {
        return split(typed).stream()
                .map(word -> word.replaceAll("(\\\\*)\"", "$1$1\\\\\""))
                .toList();
    }

    /// Returns a text that [#split] reads as this one word.
    public static String quoted(String word) {
        return "'" + word.replace("'", "'\"'\"'") + "'";
    }

    /// Returns the host that the last word names, without the user.
    public static String host(String typed) {
        var words = split(typed);
        var last = words.isEmpty() ? "" : words.getLast();
        return last.substring(last.lastIndexOf('@') + 1);
    }

    /// Returns whether the last word is no option.
    static boolean namesHost(String typed) {
        var words = split(typed);
        return !words.isEmpty() && words.getLast().matches("[^-].*");
    }

    /// Replaces the host, and keeps the options and the user as they were typed.
    public static String withHost(String typed, String host) {
        return typed.strip().replaceFirst("[^\\s@\"']+(?=[\"']?$)", Matcher.quoteReplacement(host));
    }

    private static String unquoted(String word) {
        return QUOTED.matcher(word)
                .replaceAll(part ->
                        Matcher.quoteReplacement(word.substring(part.start() + 1, part.end() - 1)));
    }
}
