package dev.pileus.model.backup.restic;

import dev.pileus.base.LimitedInput;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A repository as restic spells it, without a password. A local one is an absolute path.
public record ResticLocation(String repository) {
    public static final String PREFIX = "restic:";

    private static final Pattern REMOTE =
            Pattern.compile("(sftp|rest|s3|b2|azure|gs|swift|rclone):.+");

    /// Matches a backend's name, but no drive letter.
    private static final Pattern BACKEND = Pattern.compile("\\w{2,}:.*");

    /// Matches the user and the password of a URL, or of `sftp:user:password@host`.
    private static final Pattern LOGIN =
            Pattern.compile("^(\\w+:(?:\\w+:)?//[^/@:]*(?=:)|sftp:[^/@:]*(?=:[^/]*@)):(.*)@");

    private static final Pattern RCLONE_SECRET =
            Pattern.compile("rclone:.*(pass|secret|key|token)\\w*=.*");

    public static boolean matches(String text) {
        return text.startsWith(PREFIX);
    }

    /// Reads `restic:REPOSITORY`. `restic:` alone stands for the repository of the environment,
    /// which may have a password.
    ///
    /// @throws StoreException if the text has a password or names no repository
    public static ResticLocation parse(String text, Map<String, String> environment) {
        var typed = text.substring(PREFIX.length());
        if (typed.isBlank()) {
            return of(
                    named(environment)
                            .orElseThrow(() -> new StoreException(Phrase.of("restic.unnamed"))));
        }
        if (password(typed).isPresent()) {
            throw new StoreException(Phrase.of("restic.embedded"));
        }
        return of(typed);
    }

    private static ResticLocation of(String spelled) {
        if (RCLONE_SECRET.matcher(spelled).matches()) {
            throw new StoreException(Phrase.of("restic.embedded"));
        }
        var plain = LOGIN.matcher(spelled).replaceFirst("$1@");
        if (REMOTE.matcher(plain).matches()) {
            return new ResticLocation(plain);
        }
        var path = plain.replaceFirst("^local:", "");
        try {
            // A shell leaves a tilde after the prefix as it is.
            if (!path.isBlank() && !path.startsWith("~") && !BACKEND.matcher(path).matches()) {
                return new ResticLocation(Path.of(path).toAbsolutePath().normalize().toString());
            }
        } catch (InvalidPathException refusedBelow) {
            // It is no path of this system.
        }
        throw new StoreException(Phrase.of("restic.malformed"));
    }

    /// Returns what restic's variables name, with any password.
    private static Optional<String> named(Map<String, String> environment) {
        var file = environment.getOrDefault(ResticAccess.REPOSITORY_FILE, "");
        try {
            var text =
                    file.isEmpty()
                            ? environment.getOrDefault(ResticAccess.REPOSITORY, "")
                            : LimitedInput.smallText(Path.of(file));
            return Optional.of(text.strip()).filter(one -> !one.isEmpty());
        } catch (IOException e) {
            throw new StoreException(BackupVerifier.unreadable(file, e));
        }
    }

    static Optional<String> password(String spelled) {
        return LOGIN.matcher(spelled).results().findFirst().map(login -> login.group(2));
    }

    /// Returns this repository with the password that restic's variables have for it, if any.
    String withPassword(Map<String, String> environment) {
        return Optional.of(environment)
                .filter(_ -> repository.contains("@"))
                .flatMap(ResticLocation::named)
                .filter(one -> LOGIN.matcher(one).replaceFirst("$1@").equals(repository))
                .orElse(repository);
    }

    /// Returns the folder of a local repository.
    public Optional<Path> folder() {
        return REMOTE.matcher(repository).matches()
                ? Optional.empty()
                : Optional.of(Path.of(repository));
    }

    @Override
    public String toString() {
        return PREFIX + repository;
    }
}
