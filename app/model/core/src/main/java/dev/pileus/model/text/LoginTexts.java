package dev.pileus.model.text;

import dev.pileus.client.Failure;
import dev.pileus.client.login.LoginProblem;
import java.util.List;
import java.util.stream.Stream;

/// Localises the problems of single sign-on.
public final class LoginTexts {
    private static final List<String> KEYS =
            Stream.of(LoginProblem.values()).map(LoginTexts::key).toList();

    private LoginTexts() {}

    public static Phrase of(Failure.LoginFailed failure) {
        return of(failure.problem(), failure.detail());
    }

    /// Returns the text for a problem.
    ///
    /// @param detail may be empty
    public static Phrase of(LoginProblem problem, String detail) {
        return Phrase.of(key(problem), detail.isEmpty() ? "" : " (" + detail + ")");
    }

    /// Returns whether a phrase holds one of these texts, at any depth.
    public static boolean isIn(Phrase phrase) {
        return switch (phrase) {
            case Phrase.Keyed(var key, var arguments) -> KEYS.contains(key) || isIn(arguments);
            case Phrase.Joined(_, var parts) -> isIn(parts);
            case Phrase.Failed(var reason, _) -> isIn(reason);
            default -> false;
        };
    }

    private static boolean isIn(List<?> parts) {
        return parts.stream().anyMatch(part -> part instanceof Phrase phrase && isIn(phrase));
    }

    private static String key(LoginProblem problem) {
        return switch (problem) {
            case ENDED -> "opening.login.ended";
            case PROVIDER_UNAVAILABLE -> "opening.login.unavailable";
            case TOKEN_REJECTED -> "opening.login.rejected";
            case STORE_UNUSABLE -> "opening.login.store";
            case DENIED -> "opening.login.denied";
            case CODE_EXPIRED -> "opening.login.expired";
        };
    }
}
