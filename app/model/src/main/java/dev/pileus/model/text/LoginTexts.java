package dev.pileus.model.text;

import dev.pileus.client.login.LoginProblem;
import java.util.Optional;

/// Localises the problems of single sign-on.
public final class LoginTexts {
    private LoginTexts() {}

    /// Returns the text for an error message; empty unless the message concerns a login.
    public static Optional<Phrase> of(String words) {
        return LoginProblem.in(words)
                .map(problem -> {
                    var detail = problem.detail(words);
                    return Phrase.of(key(problem), detail.isEmpty() ? "" : " (" + detail + ")");
                });
    }

    /// Returns an error message, localised if it concerns a login.
    public static Phrase orVerbatim(String words) {
        return of(words).orElseGet(() -> Phrase.verbatim(words));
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
