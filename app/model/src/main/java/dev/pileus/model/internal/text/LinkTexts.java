package dev.pileus.model.internal.text;

import dev.pileus.model.store.Trouble;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;

/// Says in a few plain words why the connection to a cluster was lost.
public final class LinkTexts {
    private LinkTexts() {}

    /// Returns the cause of a failed read, or else its original message.
    public static Phrase cause(Trouble trouble) {
        return LoginTexts.of(trouble.words())
                .orElseGet(() ->
                        switch (trouble) {
                            case Trouble.NoLeader _ -> Phrase.of("activity.lost.noLeader");
                            case Trouble.NoAnswer _ -> Phrase.of("activity.lost.noAnswer");
                            case Trouble.Unreachable _ -> Phrase.of("activity.lost.unreachable");
                            default -> Phrase.verbatim(trouble.words());
                        });
    }

    /// Returns the cause as far as the message alone tells it, since the history records no more.
    public static Phrase cause(String words) {
        return cause(Trouble.refused(HttpURLConnection.HTTP_INTERNAL_ERROR, words));
    }
}
