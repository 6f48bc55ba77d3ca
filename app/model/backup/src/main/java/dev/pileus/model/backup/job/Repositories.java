package dev.pileus.model.backup.job;

import dev.pileus.base.ProcessVariables;
import dev.pileus.model.backup.restic.ResticAccess;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Opens and creates restic repositories, and saves how to open them again once that has worked.
/// Methods block, and throw a [FailedException] with a text for the user.
///
/// @param configuration the console's configuration directory
/// @param environment the variables of this session
public record Repositories(Path configuration, Map<String, String> environment) {
    /// Matches a password command that spells the password out.
    private static final Pattern ECHO =
            Pattern.compile("(?i)(^|[\\s/'\"])(echo|printf|write-output)\\s");

    /// Matches the variables that a Windows task may lack, since only this shell may have them.
    private static final Pattern OF_SESSION =
            Pattern.compile("(?i)RESTIC_.*|SSH_AUTH_SOCK|.*(PASS|PASSWORD|SECRET|KEY|TOKEN|SAS)");

    /// Where a password comes from.
    public enum Source {
        FILE,
        COMMAND,
        TYPED
    }

    /// A password, or the way to it, that takes the place of restic's variables.
    public record Password(Source source, String value) {
        private String variable() {
            return switch (source) {
                case FILE -> ResticAccess.PASSWORD_FILE;
                case COMMAND -> ResticAccess.PASSWORD_COMMAND;
                case TYPED -> ResticAccess.PASSWORD;
            };
        }

        @Override
        public String toString() {
            return source.name();
        }
    }

    public Repositories(Path configuration) {
        this(configuration, ProcessVariables.ofThisProcess());
    }

    /// Returns false if there is no repository.
    public boolean open(String location, Optional<Password> password) {
        return use(location, password, ResticStore::isInitialized);
    }

    public void create(String location, Optional<Password> password) {
        use(
                location,
                password,
                store -> {
                    store.initialize();
                    return true;
                });
    }

    private boolean use(String location, Optional<Password> password, Predicate<ResticStore> work) {
        var store = ResticStore.of(location, configuration, environment);
        password.ifPresent(one -> store.access().tryOut(Map.of(one.variable(), one.value())));
        if (ECHO.matcher(store.access().passwordCommand()).find()) {
            throw new FailedException(Phrase.of("backupjob.password.echo"));
        }
        if (!work.test(store)) {
            return false;
        }
        try {
            store.access().save();
        } catch (IOException e) {
            throw store.unwritable(e);
        }
        return true;
    }

    /// Saves the access for a schedule, and returns a warning if its job could not open the
    /// repository. Fails if there is none, or the job would have no password.
    ///
    /// @param ofJob the variables that the scheduler will set
    Optional<Remark> prepareJob(String location, Map<String, String> ofJob) {
        if (!open(location, Optional.empty())) {
            throw new FailedException(Phrase.of("backupjob.repository.missing", location));
        }
        var variables = new HashMap<>(ofJob);
        variables.keySet().removeIf(OF_SESSION.asMatchPredicate());
        var store = ResticStore.of(location, configuration, variables);
        store.access().tryOut(Map.of());
        if (!store.access().hasPassword()) {
            throw new FailedException(Phrase.of("backupjob.unattended.password", location));
        }
        try {
            // The job lists the repository in the same way.
            var _ = store.names();
            return Optional.empty();
        } catch (StoreException e) {
            return Optional.of(
                    Remark.danger("backupjob.unattended.repository", location, e.words()));
        }
    }
}
