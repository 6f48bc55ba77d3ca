package dev.pileus.model.history;

import dev.pileus.client.Failure;
import dev.pileus.client.login.LoginProblem;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the cause of a lost connection from a history file, which holds only the client's English
/// message. The texts here are that file format, and must stay if the client rewords its own.
final class StoredErrors {
    private static final Map<String, LoginProblem> LOGIN =
            Map.of(
                    "Not logged in, or the login has ended", LoginProblem.ENDED,
                    "The identity provider is unavailable", LoginProblem.PROVIDER_UNAVAILABLE,
                    "The server rejects the token of the identity provider",
                            LoginProblem.TOKEN_REJECTED,
                    "The saved login cannot be used", LoginProblem.STORE_UNUSABLE,
                    "The login was refused", LoginProblem.DENIED,
                    "The code was not confirmed in time", LoginProblem.CODE_EXPIRED);
    private static final Pattern TOO_LARGE =
            Pattern.compile("unreadable answer \\(larger than (\\d{1,9}) (MiB|elements)\\)");
    private static final List<String> NO_ANSWER =
            List.of("connected, but no answer in time", "connection lost (", "interrupted · ");
    private static final List<String> UNREACHABLE =
            List.of(
                    "unknown host (",
                    "nothing listens there",
                    "no connection in time",
                    "no connection (",
                    "there is no such socket",
                    "no permission to open the socket");
    private static final List<String> NOT_A_SERVER =
            List.of("not an Incus or LXD server (", "unreadable answer (");
    private static final String CERTIFICATE = "unexpected server certificate";

    private StoredErrors() {}

    /// Returns the cause in a few plain words, or else the server's message.
    static Phrase cause(String error) {
        return error.startsWith(CERTIFICATE)
                ? Phrase.of("activity.lost.certificate")
                : LinkTexts.cause(trouble(error));
    }

    /// Returns whether the cause says all that the message does.
    static boolean isToldInFull(String error) {
        return cause(error).equals(LinkTexts.message(trouble(error)));
    }

    private static Trouble trouble(String error) {
        return login(error).or(() -> tooLarge(error)).orElseGet(() -> byBeginning(error));
    }

    private static Optional<Trouble> login(String error) {
        for (var known : LOGIN.entrySet()) {
            if (error.startsWith(known.getKey())) {
                var detail = error.substring(known.getKey().length()).replaceFirst("^: ", "");
                return Optional.of(
                        new Trouble.LoginFailed(new Failure.LoginFailed(known.getValue(), detail)));
            }
        }
        return Optional.empty();
    }

    private static Optional<Trouble> tooLarge(String error) {
        var found = TOO_LARGE.matcher(error);
        if (!found.find()) {
            return Optional.empty();
        }
        var unit =
                found.group(2).equals("MiB")
                        ? Failure.TooLarge.Unit.MEBIBYTES
                        : Failure.TooLarge.Unit.ELEMENTS;
        var failure = new Failure.TooLarge(Integer.parseInt(found.group(1)), unit);
        return Optional.of(new Trouble.TooLarge(failure, error));
    }

    private static Trouble byBeginning(String error) {
        if (NO_ANSWER.stream().anyMatch(error::startsWith)) {
            return new Trouble.NoAnswer(error);
        }
        if (UNREACHABLE.stream().anyMatch(error::startsWith)) {
            return new Trouble.Unreachable(Trouble.Unreachable.Cause.NETWORK, error);
        }
        return NOT_A_SERVER.stream().anyMatch(error::startsWith)
                ? new Trouble.NotAServer(error)
                : Trouble.refused(HttpURLConnection.HTTP_INTERNAL_ERROR, error);
    }
}
