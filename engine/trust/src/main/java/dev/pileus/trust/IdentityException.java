package dev.pileus.trust;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Thrown when a certificate or key file cannot be used. The subclass gives the reason, so that the
/// UI can localise it; the message is English and names the file.
public abstract sealed class IdentityException extends IOException {
    private final Path file;

    private IdentityException(Path file, String problem, @Nullable Throwable cause) {
        super(file + ": " + problem, cause);
        this.file = file;
    }

    public Path file() {
        return file;
    }

    /// Thrown when the certificate or key file does not exist.
    public static final class Missing extends IdentityException {
        Missing(Path file, Throwable cause) {
            super(file, "no such file", cause);
        }
    }

    /// The operating system refuses to read the file.
    public static final class Unreadable extends IdentityException {
        Unreadable(Path file, Throwable cause) {
            super(file, "cannot be read: " + cause.getMessage(), cause);
        }
    }

    /// Thrown when the private key is protected by a passphrase and none was given.
    public static final class PassphraseProtected extends IdentityException {
        PassphraseProtected(Path file) {
            super(file, "the private key is protected by a passphrase", null);
        }
    }

    /// The passphrase does not decrypt the key.
    public static final class WrongPassphrase extends IdentityException {
        WrongPassphrase(Path file, Throwable cause) {
            super(file, "the passphrase does not open the private key", cause);
        }
    }

    /// The file holds no PEM certificate or key that this program understands.
    public static final class Malformed extends IdentityException {
        Malformed(Path file, String problem, @Nullable Throwable cause) {
            super(file, problem, cause);
        }
    }

    /// The certificate has a key of a type that servers cannot use; see [KeyTypes].
    public static final class UnusableKey extends IdentityException {
        private final String type;

        UnusableKey(Path file, String type) {
            super(file, "has a key of the unusable type " + type, null);
            this.type = type;
        }

        /// Returns the algorithm, with its curve or size.
        public String type() {
            return type;
        }
    }

    /// The private key belongs to another certificate.
    public static final class Mismatched extends IdentityException {
        Mismatched(Path file, Throwable cause) {
            super(file, "the private key does not belong to the certificate", cause);
        }
    }
}
