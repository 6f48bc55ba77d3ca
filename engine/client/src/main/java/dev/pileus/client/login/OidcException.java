package dev.pileus.client.login;

import java.io.IOException;

/// Thrown when a login cannot be made or used. Has no cause, whose message might quote a token.
public final class OidcException extends IOException {
    private static final long serialVersionUID = 1L;
    private final LoginProblem problem;
    private final String detail;

    OidcException(LoginProblem problem, String detail) {
        super(problem.describe(detail));
        this.problem = problem;
        this.detail = detail;
    }

    public LoginProblem problem() {
        return problem;
    }

    /// Returns what is known beyond the problem; may be empty.
    public String detail() {
        return detail;
    }
}
