package dev.pileus.model.connections;

import dev.pileus.api.yaml.TextEncoding;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.IdentityException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Opens a connection with the trust token and the passphrase file of a command line. Blocks.
public final class CommandLineLogin {
    private final Connector connector;
    private final ConnectionBook book;

    public CommandLineLogin(Connector connector, ConnectionBook book) {
        this.connector = connector;
        this.book = book;
    }

    /// Opens the connection. First decrypts the client key if a passphrase file is given, and adds
    /// the client to the trust store if a token is given.
    ///
    /// @throws LoginException if the key cannot be decrypted, or the connection cannot be saved
    public Opening open(
            SavedConnection connection, Optional<String> token, Optional<Path> passphraseFile)
            throws LoginException {
        if (passphraseFile.isPresent()) {
            try {
                connector.unlock(connection, passphrase(passphraseFile.get()));
            } catch (IdentityException unusable) {
                throw new LoginException(
                        Phrase.of("opening.identity", String.valueOf(unusable.getMessage())));
            }
        }
        return token.isPresent()
                ? openWithToken(connection, token.get())
                : connector.open(connection);
    }

    /// Decrypts those keys that the passphrase fits. Reads the file once, as it may be a pipe.
    public void unlockAll(List<SavedConnection> connections, Path file) throws LoginException {
        var passphrase = passphrase(file);
        for (var connection : connections) {
            try {
                connector.unlock(connection, passphrase.clone());
            } catch (IdentityException unfit) {
                // Opening this connection reports its key.
            }
        }
    }

    private static char[] passphrase(Path file) throws LoginException {
        try (var input = new LimitedInput(Files.newInputStream(file), LimitedInput.SMALL)) {
            return TextEncoding.firstLine(input).toCharArray();

        } catch (LimitedInput.LimitException large) {
            throw new LoginException(
                    Phrase.of(
                            "opening.passphraseFile.large",
                            file.toString(),
                            new Phrase.Bytes(large.limit())));
        } catch (IOException unreadable) {
            throw new LoginException(Phrase.of("opening.passphraseFile", file.toString()));
        }
    }

    /// Connects with a trust token, whose certificate fingerprint replaces any pinned one. Saves
    /// the connection, since a token works only once.
    private Opening openWithToken(SavedConnection connection, String token) throws LoginException {
        var vouched =
                Connector.connection(token)
                        .flatMap(SavedConnection::pin)
                        .map(connection::pinned)
                        .orElse(connection);
        var opening = connector.openWithToken(vouched, token);
        if (opening instanceof Opening.Opened(var cluster)) {
            // Lets the connection learn all addresses, which it needs once this member is down.
            Reads.attempt(cluster.api().members()::list);
            try {
                book.remember(cluster);
            } catch (IOException unwritable) {
                cluster.close();
                throw new LoginException(Phrase.of("opening.notSaved", unwritable.toString()));
            }
        }
        return opening;
    }

    /// Thrown when a file on this computer prevents the login.
    public static final class LoginException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Phrase words;

        LoginException(Phrase words) {
            super(words.toString());
            this.words = words;
        }

        /// Returns the localisable message that tells the user why the login failed.
        public Phrase words() {
            return words;
        }
    }
}
