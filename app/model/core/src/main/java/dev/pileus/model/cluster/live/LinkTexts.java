package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.text.LoginTexts;
import dev.pileus.model.text.OversizeTexts;
import dev.pileus.model.text.Phrase;

/// Says in a few plain words why a cluster could not be read.
public final class LinkTexts {
    private static final Phrase NO_LEADER = Phrase.of("activity.lost.noLeader");

    private LinkTexts() {}

    /// Returns the cause of a failed read, or else the server's message.
    public static Phrase cause(Trouble trouble) {
        return switch (trouble) {
            case Trouble.NoLeader _ -> NO_LEADER;
            case Trouble.NoAnswer _ -> Phrase.of("activity.lost.noAnswer");
            case Trouble.Unreachable _, Trouble.SshFailed _ ->
                    Phrase.of("activity.lost.unreachable");
            case Trouble.NotAServer _ -> Phrase.of("activity.lost.notAServer");
            case Trouble.TooLarge(var failure, _) -> OversizeTexts.of(failure);
            case Trouble.UnknownCertificate _ -> Phrase.of("activity.lost.certificate");
            case Trouble.Refused _ when trouble.namesCancellation() ->
                    Phrase.of("activity.lost.cancelled");
            case Trouble.LoginFailed _, Trouble.NotTrusted _, Trouble.Refused _ -> message(trouble);
        };
    }

    /// Returns the cause of one failed request. Speaks of a missing leader only if the server does:
    /// a member that hangs causes a timeout too, and a damaged file a failed transaction.
    public static Phrase ofRequest(Trouble trouble) {
        if (trouble.namesMissingLeader()) {
            return NO_LEADER;
        }
        if (trouble.namesServerTimeout()) {
            return Phrase.of("activity.lost.timeout");
        }
        return trouble instanceof Trouble.NoLeader ? message(trouble) : cause(trouble);
    }

    /// Returns the original error message, localised if it concerns a login.
    public static Phrase message(Trouble trouble) {
        return trouble instanceof Trouble.LoginFailed(var failure)
                ? LoginTexts.of(failure)
                : Phrase.verbatim(trouble.words());
    }
}
