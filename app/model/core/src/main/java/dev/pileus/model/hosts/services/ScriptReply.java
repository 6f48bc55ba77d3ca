package dev.pileus.model.hosts.services;

import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The result of one command in a script of several.
record ScriptReply(int exitCode, String output) {
    /// The exit code of `timeout`.
    static final int TIMED_OUT = 124;

    private static final int LONGEST = 300;

    /// Defines `say NAME COMMAND…`, whose marks tell a command's output from a login banner.
    private static final String PRELUDE =
            """
            PATH=$PATH:/snap/bin:/usr/sbin
            say() {
              name=$1; shift; said=$("$@" 2>&1); code=$?
              printf '\\npileus-reply %s %s\\n%s\\npileus-reply-end\\n' "$name" "$code" "$said"
            }
            """;

    private static final Pattern REPLY =
            Pattern.compile(
                    "^pileus-reply (\\S+) (\\d{1,3})$(.*?)^pileus-reply-end",
                    Pattern.MULTILINE | Pattern.DOTALL);

    /// Runs a script that calls `say`, and returns the replies by name.
    ///
    /// @throws HostInquiry.UnreachableException also if the script has not run to its end
    static Map<String, ScriptReply> run(HostInquiry hosts, String member, String script) {
        var output = hosts.run(member, PRELUDE + script + "\nsay end true");
        var replies = new HashMap<String, ScriptReply>();
        REPLY.matcher(output)
                .results()
                .forEach(one ->
                        replies.put(
                                one.group(1),
                                new ScriptReply(
                                        Integer.parseInt(one.group(2)), one.group(3).strip())));
        if (replies.remove("end") == null) {
            throw new HostInquiry.UnreachableException(
                    Phrase.of("rollingrun.host.unexpected", line(output)));
        }
        return replies;
    }

    /// Returns a reply; a failed one if it is missing.
    static ScriptReply in(Map<String, ScriptReply> replies, String name) {
        return replies.getOrDefault(name, new ScriptReply(-1, ""));
    }

    boolean isDone() {
        return exitCode == 0;
    }

    Phrase failure() {
        return Phrase.of("rollingrun.host.exit", exitCode, line(output));
    }

    /// Returns the end of a host's text as one printable line.
    static String line(String text) {
        var plain = text.replaceAll("\\p{Cc}+", " ").strip();
        return plain.substring(Math.max(0, plain.length() - LONGEST));
    }
}
