package dev.pileus.model.hosts;

import dev.pileus.base.ProgramResult;
import dev.pileus.base.ShellWords;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Wraps a command to run as root, and reads its reply. Users other than root need `sudo` without a
/// password.
///
/// The script prints a marker at each stage. The markers separate the command's output from that of
/// the login shell and of `sudo`, and tell which of the three has failed.
final class RootScript {

    private static final String LOGGED_IN = "pileus-shell: logged in\n";
    private static final String BEGUN = "pileus-shell: begun\n";
    private static final String ENDED = "pileus-shell: ended with ";
    private static final Pattern END = Pattern.compile("\n" + ENDED + "(\\d{1,3})\n");

    private RootScript() {}

    /// Returns the script for this computer, whose process becomes the command's and so receives
    /// the signal of a cancellation.
    static String local(String command) {
        return prepare(command) + "exec \"$@\"";
    }

    /// Returns the script for `ssh`. It prints the exit code, since `ssh` uses 255 for its own
    /// failures.
    static String remote(String command) {
        return prepare(command) + "\"$@\"; code=$?; echo; echo " + ENDED + "$code; exit $code";
    }

    private static String prepare(String command) {
        var marked = ShellWords.quoted("echo " + BEGUN + command);
        return "exec 2>&1; echo "
                + LOGGED_IN
                + "set -- sh -c "
                + marked
                + "\n[ \"$(id -u)\" = 0 ] || set -- sudo -n \"$@\"\n";
    }

    /// Returns whether the output of [#remote] is complete.
    static boolean hasEnded(String output) {
        return end(output).isPresent();
    }

    static HostReply reply(ProgramResult result) {
        var end = end(result.output());
        var output =
                end.map(marker -> result.output().substring(0, marker.start()))
                        .orElse(result.output());
        var own = after(BEGUN, output);
        if (own.isPresent()) {
            return HostReply.of(
                    end.map(marker -> Integer.valueOf(marker.group(1))).orElse(result.code()),
                    own.get());
        }
        return after(LOGGED_IN, output)
                .map(sudo -> refused("services.shell.sudo", sudo))
                .orElseGet(() -> refused("services.shell.login", result.errors() + "\n" + output));
    }

    private static Optional<MatchResult> end(String output) {
        return END.matcher(output).results().reduce((_, later) -> later);
    }

    private static Optional<String> after(String marker, String output) {
        int start = output.indexOf(marker);
        return start < 0
                ? Optional.empty()
                : Optional.of(output.substring(start + marker.length()).strip());
    }

    private static HostReply refused(String key, String words) {
        return new HostReply.Refused(
                Phrase.of(key, HostReply.shortened(words).replaceAll("\\s+", " ")));
    }
}
