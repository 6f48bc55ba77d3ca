package dev.pileus.model.backup.restic;

import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Why restic has failed, as its messages tell. Exit codes do so only from 0.17 on. The first
/// constant that matches applies.
enum ResticFault {
    PASSWORD_SOURCE("Resolving password failed"),
    WRONG_PASSWORD("wrong password or no key found"),
    EXISTS("config file already exists|already initialized"),
    LOCKED("repository is already locked"),
    FULL("no space left|quota exceeded|not enough space|Insufficient Storage|SSH_FX_NO_SPACE"),
    APPEND_ONLY("Remove\\(<(snapshot|data|index)/.*(Forbidden|Access Denied)"),
    READ_ONLY(
            "(Save|Remove)\\(<.*(read-only file system|permission denied|Forbidden|Access Denied)"),
    LOGIN("401 Unauthorized|403 Forbidden|Access Denied|Access Key|signature we calculated"),
    NO_REPOSITORY("unable to open config file: .*(no such file|does not exist|cannot find the)"),
    DAMAGED(
            "ciphertext verification failed|file is too short|(invalid|wrong) data returned"
                    + "|not found in (repository|index|snapshot)"
                    + "|Load\\(<data/.*(no such file|does not exist|cannot find the)"),
    NO_SNAPSHOT("no matching ID found|failed to find snapshot"),
    UNREACHABLE("returned error, retrying|dial tcp|unable to start the sftp session"),
    OTHER("");

    private final String signs;

    ResticFault(String signs) {
        this.signs = signs;
    }

    static ResticFault of(String messages) {
        return Stream.of(values())
                .filter(fault -> fault.line(messages).isPresent())
                .findFirst()
                .orElse(OTHER);
    }

    /// Returns the first line that shows this fault.
    Optional<String> line(String messages) {
        return messages.lines()
                .filter(Pattern.compile(signs, Pattern.CASE_INSENSITIVE).asPredicate())
                .findFirst();
    }

    /// Returns the message for users, with the remedy.
    Phrase words(ResticLocation location, String detail) {
        return Phrase.of(
                "restic.fault." + name().toLowerCase(Locale.ROOT), location.toString(), detail);
    }

    /// A failed run of restic.
    static final class Failure extends Exception {
        private static final long serialVersionUID = 1L;

        final ResticFault fault;

        /// Creates the failure from restic's own words, which must be free of secrets.
        Failure(ResticFault fault, String detail) {
            super(detail);
            this.fault = fault;
        }

        StoreException at(ResticLocation location) {
            return new StoreException(fault.words(location, String.valueOf(getMessage())));
        }
    }
}
