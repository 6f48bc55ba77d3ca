package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Controls the dialog for renaming, rerouting and removing saved connections.
final class SavedConnectionsController {
    private final ConnectionBook book;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final BiConsumer<SavedConnection, Optional<SavedConnection>> changed;
    private final Consumer<SavedConnection> editRoute;
    private final Messages messages;
    private final Runnable leave;

    @FXML private VBox entries;
    @FXML private Label fault;

    /// Creates the controller of the dialog that edits the saved connections in `book`.
    ///
    /// @param lifetime outlives the dialog, so that a change completes even if the dialog is closed
    /// @param changed gets the old and the renamed connection; the latter is empty after a removal
    SavedConnectionsController(
            ConnectionBook book,
            Tasks tasks,
            Lifetime lifetime,
            BiConsumer<SavedConnection, Optional<SavedConnection>> changed,
            Consumer<SavedConnection> editRoute,
            Messages messages,
            Runnable leave) {
        this.book = book;
        this.tasks = tasks;
        this.lifetime = lifetime;
        this.changed = changed;
        this.editRoute = editRoute;
        this.messages = messages;
        this.leave = leave;
    }

    @FXML
    void initialize() {
        show();
    }

    @FXML
    void close() {
        leave.run();
    }

    private void show() {
        Widgets.show(fault, false);
        var connections = book.connections();
        entries.getChildren().clear();
        for (int index = 0; index < connections.size(); index++) {
            entries.getChildren().add(entry(index, connections.get(index)));
        }
        if (connections.isEmpty()) {
            var empty = Widgets.wrapped(messages.text("connect.book.empty"));
            empty.getStyleClass().add("quiet-text");
            entries.getChildren().add(empty);
        }
    }

    private Node entry(int index, SavedConnection connection) {
        var name = new TextField(connection.name());
        name.setAccessibleText(messages.text("connect.name"));
        HBox.setHgrow(name, Priority.ALWAYS);
        var rename = new Button(messages.text("connect.book.rename"));
        rename.disableProperty()
                .bind(
                        Bindings.createBooleanBinding(
                                () -> !isFree(name.getText()), name.textProperty()));
        rename.setOnAction(_ -> rename(connection, name.getText().strip()));
        name.setId("connect-book-name-" + index);
        rename.setId("connect-book-rename-" + index);
        var remove = removeButton(connection);
        remove.setId("connect-book-remove-" + index);
        var route =
                Widgets.button(
                        "connect-book-route-" + index,
                        messages.text("connect.route.change"),
                        () -> editRoute.accept(connection));
        Widgets.show(route, Route.canBeChosenFor(connection.endpoints()));
        var line = Widgets.row(8, name, rename, route, remove);
        var where = Widgets.wrapped(ConnectionNames.addressesOf(connection));
        where.getStyleClass().addAll("field-note", "mono");
        var entry = new VBox(line, where);
        RouteInputs.describe(book.route(connection))
                .ifPresent(text ->
                        entry.getChildren()
                                .add(Widgets.paragraph(messages.text(text), "field-note")));
        entry.getStyleClass().add("book-entry");
        return entry;
    }

    /// Creates a button that asks for confirmation on the first press and removes the saved
    /// connection on the second.
    private Button removeButton(SavedConnection connection) {
        var remove = new Button(messages.text("connect.book.remove"));
        remove.setMinWidth(Button.USE_PREF_SIZE);
        remove.setOnAction(_ -> {
            remove.setText(messages.text("connect.book.reallyRemove"));
            remove.getStyleClass().add("dangerous");
            remove.setOnAction(_ -> remove(connection));
        });
        return remove;
    }

    private boolean isFree(String name) {
        return !name.isBlank() && book.named(name.strip()).isEmpty();
    }

    private void rename(SavedConnection connection, String name) {
        change(
                connection,
                () -> {
                    book.rename(connection.name(), name);
                    return Optional.of(connection.renamed(name));
                });
    }

    private void remove(SavedConnection connection) {
        change(
                connection,
                () -> {
                    book.remove(connection.name());
                    return Optional.empty();
                });
    }

    private void change(SavedConnection before, Callable<Optional<SavedConnection>> work) {
        tasks.start(
                "change saved connections",
                lifetime,
                work,
                now -> {
                    changed.accept(before, now);
                    show();
                },
                this::showFault);
    }

    private void showFault(Throwable failed) {
        fault.setText(messages.text("connect.book.failed", String.valueOf(failed.getMessage())));
        Widgets.show(fault, true);
    }
}
