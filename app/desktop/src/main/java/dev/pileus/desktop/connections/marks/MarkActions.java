package dev.pileus.desktop.connections.marks;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.MarkTexts;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.SandboxProgram;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/// Lets the user mark the open cluster with a purpose, such as production, and as read-only; shows
/// the mark in the window.
public final class MarkActions {
    private final ClusterContext context;
    private final ConnectServices services;

    public MarkActions(ClusterContext context, ConnectServices services) {
        this.context = context;
        this.services = services;
    }

    /// Shows the cluster's purpose and read-only mark, and registers the action that changes it,
    /// until the connection ends.
    public void offer() {
        show();
        context.lifetime().atEnd(() -> context.shell().mark().set(Optional.empty()));
        context.offer(
                Action.of(
                        "connect.mark",
                        Phrase.of("connect.mark"),
                        MaterialDesignF.FLAG_OUTLINE,
                        Entity.Console.class::isInstance,
                        _ -> ask()));
    }

    /// Opens the form for the cluster's mark. It also opens on a read-only connection, since this
    /// is how read-only is turned off.
    private void ask() {
        WizardDialog.open(
                context.shell(),
                context.lifetime(),
                close ->
                        new MarkWorkflow(
                                context.connection().mark(),
                                context.tasks(),
                                wanted -> {
                                    mark(wanted);
                                    close.run();
                                }));
    }

    private void show() {
        context.shell().mark().set(MarkTexts.pill(context.connection().mark()));
    }

    private static String word(Purpose purpose) {
        return purpose.name().toLowerCase(Locale.ROOT);
    }

    /// Applies a purpose and read-only mark to the connection and saves it, also for a cluster that
    /// was not saved yet. A sandbox's mark is not saved and lasts only while it is open.
    private void mark(ConnectionMark mark) {
        context.connection().mark(mark);
        show();
        var name = context.clusterName();
        context.start(
                "save a mark",
                () -> {
                    var open = context.connection();
                    var place = open.connection().endpoints().getFirst();
                    if (SandboxProgram.folder(place).isEmpty()) {
                        services.rememberMark(open, name);
                    }
                },
                context::report);
    }

    private static final class MarkWorkflow extends FormWorkflow {
        private final Consumer<ConnectionMark> finished;
        private final ObjectProperty<Purpose> purpose;
        private final BooleanProperty readOnly;

        MarkWorkflow(ConnectionMark before, Tasks tasks, Consumer<ConnectionMark> finished) {
            super(tasks, Phrase.of("connect.mark.title"), Phrase.of("connect.mark.apply"));
            this.finished = finished;
            purpose = new SimpleObjectProperty<>(before.purpose());
            readOnly = new SimpleBooleanProperty(before.readOnly());
            watch(List.of(purpose, readOnly));
        }

        @Override
        protected void fill(Form form) {
            form.options(
                            purpose,
                            Stream.of(Purpose.values())
                                    .map(one ->
                                            new Form.Option<>(
                                                    one,
                                                    "mark-" + word(one),
                                                    MarkTexts.of(one),
                                                    Phrase.of(
                                                            "connect.mark."
                                                                    + word(one)
                                                                    + ".detail")))
                                    .toList())
                    .tick("mark-read-only", Phrase.of("connect.mark.onlyRead"), readOnly);
        }

        @Override
        protected boolean isComplete() {
            return true;
        }

        @Override
        protected void finish() {
            finished.accept(new ConnectionMark(purpose.get(), readOnly.get()));
        }
    }
}
