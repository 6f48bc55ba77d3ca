package dev.pileus.desktop.history;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.activity.ActivityFeed;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.FileDialogs;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.history.HistoryExport;
import dev.pileus.model.history.HistoryExport.Format;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryQuery;
import dev.pileus.model.history.HistoryRecorder.Status;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.stage.Window;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/// Registers the History view and its actions, and shows earlier entries in the activity pane.
/// Nothing is built until the view is opened. FX thread only.
public final class HistoryView {
    /// The maximum number of history entries from before this connection that the activity pane
    /// shows.
    private static final int EARLIER = 50;

    private final ClusterHistory history;
    private final Shell shell;
    private final Lifetime lifetime;
    private final ObjectProperty<HistoryFilter> filter =
            new SimpleObjectProperty<>(HistoryFilter.NONE);
    private Function<String, Optional<Path>> chooser = this::askForFile;
    private Runnable readEarlier = () -> {};

    /// Creates the History view of a connection, without registering it.
    ///
    /// @param lifetime the lifetime of the connection
    public HistoryView(ClusterHistory history, Lifetime lifetime) {
        this.history = history;
        this.shell = history.shell();
        this.lifetime = lifetime;
    }

    /// Registers the History view and its actions, until the connection ends.
    ///
    /// @param opened when the connection was opened; the activity pane gets the recorded entries
    ///   before that time
    public void offer(ActivityFeed feed, Instant opened) {
        shell.views()
                .add(
                        new View(
                                View.Place.HISTORY,
                                MaterialDesignH.HISTORY,
                                Phrase.of("history.title"),
                                new SimpleObjectProperty<>(CountBadge.NONE),
                                (messages, shown) ->
                                        new HistoryPage(this, history, messages, shown).node()),
                        lifetime);
        offer("history.action.csv", () -> true, () -> export(Format.CSV));
        offer("history.action.json", () -> true, () -> export(Format.JSON));
        offer("history.action.off", () -> !isOff(), () -> turn(false));
        offer("history.action.on", this::isOff, () -> turn(true));
        offer("history.action.delete", () -> true, this::delete);
        // Ignores read errors here, since the History view reports an unreadable history file.
        var reader = history.<List<RecordedEntry>>reader(lifetime, feed::showEarlier, _ -> {});
        readEarlier = () -> reader.accept(s -> s.find(HistoryQuery.before(opened), EARLIER));
        lifetime.follow(history.store(), _ -> readEarlier.run());
        lifetime.follow(history.state(), _ -> readEarlier.run());
    }

    /// Replaces the system's save dialog with a function from the proposed file name to the chosen
    /// path.
    void chooseFilesWith(Function<String, Optional<Path>> other) {
        chooser = other;
    }

    ObjectProperty<HistoryFilter> filter() {
        return filter;
    }

    boolean isOff() {
        return history.state().getValue().status() == Status.OFF;
    }

    /// Exports all history entries that match the filter to a file that the user chooses.
    void export(Format format) {
        var messages = shell.messages().get();
        var store = history.store().getValue();
        var name = "pileus-history." + format.name().toLowerCase(Locale.ROOT);
        var file = store.flatMap(_ -> chooser.apply(name));
        if (store.isEmpty() || file.isEmpty()) {
            return;
        }
        var query = filter.get().query(messages.moments().now());
        var export = new HistoryExport(store.get(), query, messages);
        var wait = shell.await(Phrase.of("history.exporting"));
        history.tasks()
                .<Long>start(
                        "export the history",
                        new Lifetime(),
                        () -> export.save(format, file.get()),
                        count -> {
                            wait.close();
                            var text = Phrase.of("history.exported", count, file.get().toString());
                            shell.tell(Tone.OK, text);
                        },
                        failure -> {
                            wait.close();
                            shell.tell(Tone.DANGER, unsaved(file.get(), failure));
                        });
    }

    void turn(boolean on) {
        history.recorder()
                .ifPresent(one -> history.inBackground("turn the history", () -> one.turn(on)));
    }

    void delete() {
        shell.dialog().set(Optional.of(new DeletionQuestion(shell, this::deleteNow)));
    }

    private void deleteNow() {
        history.recorder()
                .ifPresent(recorder ->
                        history.tasks()
                                .<Phrase>start(
                                        "delete the history",
                                        new Lifetime(),
                                        () -> {
                                            recorder.delete();
                                            return Phrase.of("history.delete.done");
                                        },
                                        done -> {
                                            shell.tell(Tone.OK, done);
                                            readEarlier.run();
                                        },
                                        history::report));
    }

    private void offer(String id, BooleanSupplier applies, Runnable run) {
        var action =
                Action.of(
                        id,
                        Phrase.of(id),
                        MaterialDesignH.HISTORY,
                        entity ->
                                entity instanceof Entity.Console
                                        && history.recorder().isPresent()
                                        && applies.getAsBoolean(),
                        _ -> {
                            shell.views().show(View.Place.HISTORY);
                            run.run();
                        });
        shell.actions().add(action.in(Action.Section.NONE), lifetime);
    }

    private static Phrase unsaved(Path file, Throwable failure) {
        return failure instanceof HistoryFault fault
                ? fault.text()
                : Phrase.of("history.unsaved", file.toString(), failure.toString());
    }

    private Optional<Path> askForFile(String name) {
        var dialog =
                FileDialogs.suggesting(shell.messages().get().text("history.menu.export"), name);
        var owner = Window.getWindows().stream().findFirst().orElse(null);
        return Optional.ofNullable(dialog.showSaveDialog(owner)).map(File::toPath);
    }
}
