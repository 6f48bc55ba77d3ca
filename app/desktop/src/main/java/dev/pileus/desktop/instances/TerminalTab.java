package dev.pileus.desktop.instances;

import dev.pileus.api.InstanceExec;
import dev.pileus.client.TerminalSession;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// A terminal tab: starts a shell in an instance and shows it, or the error if that fails.
final class TerminalTab {
    /// The command that starts a login shell in the home directory: bash if the instance has it,
    /// otherwise sh.
    private static final List<String> SHELL =
            List.of("sh", "-c", "cd; exec \"$(command -v bash || echo sh)\" -l");

    private static final int COLUMNS = 80;
    private static final int ROWS = 25;

    private final ClusterContext context;
    private final InstanceKey instance;
    private final ObservableValue<Boolean> visible;
    private final Lifetime shown;
    private final Runnable ended;
    private final StackPane node = new StackPane();
    private Optional<TerminalSession> session = Optional.empty();

    /// Creates the content of a terminal tab, without connecting yet.
    ///
    /// @param shown the lifetime of the tab; its end closes the shell session
    /// @param ended is run when the shell has exited
    TerminalTab(
            ClusterContext context,
            InstanceKey instance,
            ObservableValue<Boolean> visible,
            Lifetime shown,
            Runnable ended) {
        this.context = context;
        this.instance = instance;
        this.visible = visible;
        this.shown = shown;
        this.ended = ended;
    }

    StackPane node() {
        return node;
    }

    /// Returns whether the tab's shell session is still open.
    boolean isOpen() {
        return session.filter(TerminalSession::isOpen).isPresent();
    }

    void connect() {
        var refusal =
                context.refusal(
                        Right.EXEC, new Entity.Instance(instance.project(), instance.name()));
        if (refusal.isPresent()) {
            node.getChildren()
                    .setAll(Widgets.wrapped(context.shell().messages().get().text(refusal.get())));
            return;
        }
        node.getChildren().setAll(new Label("…"));
        context.tasks().start("open a terminal", shown, this::startShell, this::show, this::fail);
    }

    private TerminalSession startShell() {
        var environment = Map.of("TERM", "xterm-256color", "LANG", "C.UTF-8");
        var command =
                new InstanceExec(SHELL, environment, true, true, COLUMNS, ROWS, false, 0, 0, "");
        var started =
                context.server().instances().terminal(instance.project(), instance.name(), command);
        // Closes the session even if the tab was closed while connecting.
        shown.atEnd(started::close);
        return started;
    }

    private void show(TerminalSession started) {
        session = Optional.of(started);
        var terminal = new TerminalPane(started, context.shell().look(), shown, this::showEnd);
        node.getChildren().setAll(terminal.node());
        // The session stays open, since closing it would end the command that runs in it.
        shown.follow(
                context.shell().mark(),
                _ ->
                        node.getChildren()
                                .set(
                                        0,
                                        context.connection().mark().readOnly()
                                                ? Widgets.wrapped(
                                                        text("plan.readOnly"), "quiet-text")
                                                : terminal.node()));
        shown.follow(
                visible,
                selected -> {
                    if (selected) {
                        FxThread.later(terminal::focus);
                    }
                });
    }

    /// Marks the shell as exited. Its output stays readable, and the next terminal opens in a new
    /// tab.
    private void showEnd() {
        var words = Widgets.label(text("instances.terminal.ended"), "pill");
        words.setId("terminal-ended");
        StackPane.setAlignment(words, Pos.BOTTOM_RIGHT);
        StackPane.setMargin(words, new Insets(8));
        node.getChildren().add(words);
        ended.run();
    }

    private void fail(Throwable failure) {
        var words =
                Widgets.wrapped(context.shell().messages().get().text(ErrorTexts.details(failure)));
        var retry =
                Widgets.button(
                        "terminal-retry",
                        text("instances.terminal.retry"),
                        () -> {
                            if (!context.plans().refuseIfReadOnly()) {
                                connect();
                            }
                        });
        var page = new VBox(12, words, retry);
        page.setAlignment(Pos.CENTER);
        page.getStyleClass().add("instance-page");
        node.getChildren().setAll(page);
    }

    private String text(String key) {
        return context.shell().messages().get().text(key);
    }
}
