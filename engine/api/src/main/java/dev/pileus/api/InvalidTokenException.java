package dev.pileus.api;

/// Thrown when a token cannot be decoded. The message names the defect and never repeats the input,
/// which may hold a secret.
public final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidTokenException(String message) {
        super(message);
    }

    InvalidTokenException(String message, Throwable cause) {
        super(message, cause);
    }
}
