package dev.pileus.model.change.readback;

import dev.pileus.client.ClientException;
import dev.pileus.model.text.Phrase;

/// Thrown by a step whose request has failed, if a later read leaves open whether it took effect.
public final class UnknownResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Phrase finding;
    private final ClientException failure;

    /// Creates the exception.
    ///
    /// @param finding the result of the later read
    public UnknownResultException(Phrase finding, ClientException failure) {
        super(finding.toString(), failure);
        this.finding = finding;
        this.failure = failure;
    }

    public Phrase finding() {
        return finding;
    }

    public ClientException failure() {
        return failure;
    }
}
