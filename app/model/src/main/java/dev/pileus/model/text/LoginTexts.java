package dev.pileus.model.text;

import dev.pileus.client.Failure;
import dev.pileus.client.login.LoginProblem;

/// Localises the problems of single sign-on.
public final class LoginTexts {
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
