package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.OversizeTexts;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Says in a few plain words why a cluster could not be read.
public final class LinkTexts {
    private static final Phrase NO_ANSWER = Phrase.of("activity.lost.noAnswer");
    private static final Phrase UNREACHABLE = Phrase.of("activity.lost.unreachable");
    private static final Phrase NOT_A_SERVER = Phrase.of("activity.lost.notAServer");
    private static final Phrase CERTIFICATE = Phrase.of("activity.lost.certificate");
    private static final Pattern NO_LEADER =
            Pattern.compile(
                    "(?i)raft cluster is unavailable|leader server found|lost leadership"
                            + "|failed to get leader address");

    /// The causes by the beginning of the client's message. History files hold these messages, so a
    /// beginning must stay here if the client rewords it.
    private static final Map<String, Phrase> BY_BEGINNING =
            Map.ofEntries(
                    Map.entry("connected, but no answer in time", NO_ANSWER),
                    Map.entry("connection lost (", NO_ANSWER),
                    Map.entry("interrupted · ", NO_ANSWER),
                    Map.entry("unknown host (", UNREACHABLE),
                    Map.entry("nothing listens there", UNREACHABLE),
                    Map.entry("no connection in time", UNREACHABLE),
                    Map.entry("no connection (", UNREACHABLE),
                    Map.entry("there is no such socket", UNREACHABLE),
                    Map.entry("no permission to open the socket", UNREACHABLE),
                    Map.entry("not an Incus or LXD server (", NOT_A_SERVER),
                    Map.entry("unreadable answer (", NOT_A_SERVER),
                    Map.entry("unexpected server certificate", CERTIFICATE));

    private LinkTexts() {}

    /// Returns the cause of a failed read, or else the server's message.
    public static Phrase cause(Trouble trouble) {
        return LoginTexts.of(trouble.words())
                .or(() -> OversizeTexts.of(trouble.words()))
                .orElseGet(() ->
                        switch (trouble) {
                            case Trouble.NoLeader _ -> Phrase.of("activity.lost.noLeader");
                            case Trouble.NoAnswer _ -> NO_ANSWER;
                            case Trouble.Unreachable _ -> UNREACHABLE;
                            case Trouble.NotAServer _ -> NOT_A_SERVER;
                            case Trouble.UnknownCertificate _ -> CERTIFICATE;
                            case Trouble.NotTrusted _, Trouble.Refused _ ->
                                    Phrase.verbatim(trouble.words());
                        });
    }

    /// Returns the cause as far as the message alone tells it, since the history records no more.
    public static Phrase cause(String words) {
        return known(words)
                .orElseGet(
                        () -> cause(Trouble.refused(HttpURLConnection.HTTP_INTERNAL_ERROR, words)));
    }

    /// Returns the cause of one failed request. Speaks of a missing leader only if the server does:
    /// a member that hangs causes a timeout too, and a damaged file a failed transaction.
    public static Phrase ofRequest(String words) {
        if (NO_LEADER.matcher(words).find()) {
            return Phrase.of("activity.lost.noLeader");
        }
        return words.contains("context deadline exceeded")
                ? Phrase.of("activity.lost.timeout")
                : known(words).orElse(Phrase.verbatim(words));
    }

    private static Optional<Phrase> known(String words) {
        return LoginTexts.of(words).or(() -> OversizeTexts.of(words)).or(() -> ofClient(words));
    }

    private static Optional<Phrase> ofClient(String words) {
        return BY_BEGINNING.entrySet().stream()
                .filter(known -> words.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
