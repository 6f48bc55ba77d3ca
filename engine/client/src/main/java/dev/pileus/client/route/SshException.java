package dev.pileus.client.route;

import java.io.IOException;

/// Thrown when ssh has made no connection.
public final class SshException extends IOException {
    private static final long serialVersionUID = 1L;
    private final transient SshProblem problem;

    SshException(SshProblem problem) {
        super(problem.toString());
        this.problem = problem;
    }

    SshException(SshProblem.Kind kind, SshHost host, String words) {
        this(new SshProblem(kind, host, words));
    }

    public SshProblem problem() {
        return problem;
    }
}
