package dev.pileus.client.login;

import java.io.IOException;

/// Thrown when a login cannot be made or used. Has no cause, whose message might quote a token.
public final class OidcException extends IOException {
    private static final long serialVersionUID = 1L;
    private final LoginProblem problem;
    private final String words;

    OidcException(LoginProblem problem, String words) {
        super(words);
        this.problem = problem;
        this.words = words;
    }

    public LoginProblem problem() {
        return problem;
    }

    @Override
    public String getMessage() {
        return words;
    }
}
