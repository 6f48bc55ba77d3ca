package dev.pileus.desktop.backup;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.backup.job.Repositories;
import dev.pileus.model.backup.job.Repositories.Password;
import dev.pileus.model.backup.job.Repositories.Source;
import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The fields for a folder or restic repository of backups, and the check that it can be used.
public final class StoreInput {
    private final Repositories repositories;
    private final Purpose purpose;
    private final ObjectProperty<Boolean> restic = new SimpleObjectProperty<>();
    private final StringProperty folder = new SimpleStringProperty();
    private final StringProperty repository = new SimpleStringProperty();
    private final ObjectProperty<Source> source = new SimpleObjectProperty<>(Source.FILE);
    private final Map<Source, StringProperty> passwords = new EnumMap<>(Source.class);

    /// What the store is wanted for. Reading creates none, and a schedule cannot use a typed
    /// password.
    public enum Purpose {
        READ,
        WRITE,
        SCHEDULE
    }

    /// Runs work in the background, as a wizard does.
    public interface Background {
        void await(Phrase what, Callable<Boolean> work, Consumer<Boolean> done);
    }

    public StoreInput(Path configuration, Purpose purpose, String location) {
        this.repositories = new Repositories(configuration);
        this.purpose = purpose;
        for (var one : Source.values()) {
            passwords.put(one, new SimpleStringProperty(""));
        }
        set(location);
    }

    public void set(String location) {
        restic.set(ResticLocation.matches(location));
        folder.set(restic.get() ? "" : location);
        repository.set(restic.get() ? location.substring(ResticLocation.PREFIX.length()) : "");
    }

    public List<Observable> inputs() {
        var inputs = new ArrayList<Observable>(List.of(restic, folder, repository, source));
        inputs.addAll(passwords.values());
        return inputs;
    }

    ObjectProperty<Boolean> isRestic() {
        return restic;
    }

    public boolean isComplete() {
        return restic.get() ? repository().isPresent() : path().isPresent();
    }

    private Optional<Path> path() {
        return TypedPath.parse(folder.get()).map(Path::normalize);
    }

    /// Returns a full path, or a text that begins with the name of one of restic's backends.
    private Optional<String> repository() {
        var typed = repository.get().strip().replaceFirst("^" + ResticLocation.PREFIX, "");
        return TypedPath.parse(typed)
                .map(Path::toString)
                .or(() -> Optional.of(typed).filter(text -> text.matches("[a-z][a-z0-9]+:.+")))
                .map(ResticLocation.PREFIX::concat);
    }

    private Optional<Password> password() {
        var typed = Objects.requireNonNull(passwords.get(source.get())).get();
        var value =
                source.get() == Source.FILE
                        ? TypedPath.parse(typed).map(Path::toString).orElse(typed)
                        : typed;
        return Optional.of(new Password(source.get(), value)).filter(_ -> !typed.isEmpty());
    }

    public void addTo(Form form) {
        var plain =
                form.part()
                        .folder("backup-folder", folder)
                        .note(
                                () ->
                                        path().isPresent() || folder.get().isBlank()
                                                ? Note.neutral(
                                                        purpose == Purpose.READ
                                                                ? "backups.folder.source"
                                                                : "backups.folder.target")
                                                : Note.danger("backups.folder.path"),
                                folder);
        var encrypted =
                form.part()
                        .section(Phrase.of("backups.restic.repository"))
                        .code(
                                "backup-repository",
                                repository,
                                Phrase.verbatim("sftp:backup@nas:/srv/restic"))
                        .note(
                                () ->
                                        repository().isPresent() || repository.get().isBlank()
                                                ? Note.neutral("backups.restic.note")
                                                : Note.danger("backups.restic.invalid"),
                                repository)
                        .choice(
                                source,
                                passwords.entrySet().stream()
                                        .filter(one ->
                                                purpose != Purpose.SCHEDULE
                                                        || one.getKey() != Source.TYPED)
                                        .map(one ->
                                                choice(one.getKey(), one.getValue(), form.part()))
                                        .toList());
        form.choice(
                restic,
                List.of(
                        new Form.Choice<>(
                                false, "backup-kind-folder", Phrase.of("backups.folder"), plain),
                        new Form.Choice<>(
                                true,
                                "backup-kind-restic",
                                Phrase.of("backups.restic"),
                                encrypted)));
    }

    private static Form.Choice<Source> choice(Source one, StringProperty value, Form content) {
        var name = one.name().toLowerCase(Locale.ROOT);
        var id = "backup-password-" + name;
        var title = Phrase.of("backups.password." + name);
        content.section(title);
        var field =
                switch (one) {
                    case FILE -> content.file(id, value, Phrase.verbatim(""));
                    case COMMAND -> content.code(id, value, Phrase.verbatim("pass show restic"));
                    case TYPED -> content.secret(id, value);
                };
        field.note(
                Phrase.of(
                        one == Source.TYPED ? "backups.password.once" : "backups.password.saved"));
        return new Form.Choice<>(one, "backup-source-" + name, title, content);
    }

    /// Opens the store in the background, and offers to create a missing one.
    ///
    /// @param usable receives the store's location
    public void check(Background background, Consumer<WizardError> fail, Consumer<String> usable) {
        try {
            open(background, fail, usable);
        } catch (FailedException malformed) {
            fail.accept(WizardError.refused(malformed));
        }
    }

    private void open(Background background, Consumer<WizardError> fail, Consumer<String> usable) {
        boolean encrypted = restic.get();
        var password = password();
        var path = path().map(BackupFolder::new).filter(_ -> !encrypted);
        var location =
                path.map(BackupFolder::location)
                        .orElseGet(() ->
                                ResticLocation.parse(repository().orElseThrow(), Map.of())
                                        .toString());
        Runnable create =
                () ->
                        background.await(
                                Phrase.of("backups.store.creating"),
                                () -> {
                                    path.ifPresentOrElse(
                                            StoreInput::create,
                                            () -> repositories.create(location, password));
                                    return true;
                                },
                                _ -> usable.accept(location));
        background.await(
                Phrase.of("backups.store.checking"),
                () ->
                        path.map(BackupFolder::exists)
                                .orElseGet(() -> repositories.open(location, password)),
                found -> {
                    if (found) {
                        usable.accept(location);
                    } else {
                        fail.accept(missing(location, encrypted, create));
                    }
                });
    }

    private WizardError missing(String location, boolean encrypted, Runnable create) {
        var headline =
                Phrase.of(
                        encrypted ? "backups.restic.missing" : "backups.folder.missing", location);
        var advice = Phrase.of("backups.store.mount");
        if (purpose == Purpose.READ) {
            return new WizardError(headline, "", advice);
        }
        return new WizardError(
                headline,
                Phrase.verbatim(""),
                encrypted
                        ? new Phrase.Joined(
                                "\n", List.of(advice, Phrase.of("backupjob.init.warning")))
                        : advice,
                Optional.of(
                        new WizardError.Remedy(
                                Phrase.of(
                                        encrypted
                                                ? "backups.restic.create"
                                                : "backups.folder.create"),
                                create)));
    }

    private static void create(BackupFolder folder) {
        folder.obstacle()
                .ifPresent(obstacle -> {
                    throw new FailedException(obstacle.sentences());
                });
        try {
            folder.create();
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }
}
