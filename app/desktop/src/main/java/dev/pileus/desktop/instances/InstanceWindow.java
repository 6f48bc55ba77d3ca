package dev.pileus.desktop.instances;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.MacWindowKeys;
import dev.pileus.desktop.shell.ShellWindow.WindowIcons;
import dev.pileus.desktop.shell.UnfinishedWork;
import dev.pileus.desktop.shell.WindowPlace;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import javafx.event.Event;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// A separate window with tabs for the terminals and files of instances. Closes when the connection
/// ends.
public final class InstanceWindow {

    private final ClusterContext context;
    private final KeyCombination newTerminal;
    private final TabPane tabs = new TabPane();
    private final UnfinishedWork terminals = new UnfinishedWork();
    private Optional<Stage> stage = Optional.empty();

    public InstanceWindow(ClusterContext context) {
        this.context = context;
        this.newTerminal = TerminalKeys.shortcut(context.shell().look().workstation(), KeyCode.T);
        tabs.setId("instance-tabs");
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.ALL_TABS);
        context.lifetime().atEnd(() -> stage.ifPresent(Stage::close));
    }

    private enum Page {
        TERMINAL,
        FILES;

        private Right right() {
            return switch (this) {
                case TERMINAL -> Right.EXEC;
                case FILES -> Right.FILES;
            };
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Registers the terminal and files actions for the lifetime of the connection.
    public void offer() {
        add(Page.TERMINAL, MaterialDesignC.CONSOLE, this::isRunning);
        add(Page.FILES, MaterialDesignF.FOLDER_OUTLINE, entity -> instance(entity).isPresent());
    }

    private void add(Page page, Ikon icon, Predicate<Subject> offered) {
        context.offer(
                Action.of(
                                "instance." + page.word(),
                                Phrase.of("instances.do." + page.word()),
                                icon,
                                offered,
                                entity -> instance(entity).ifPresent(one -> open(page, one)))
                        .needs(page.right())
                        .in(Action.Section.OPEN));
    }

    private Optional<InstanceKey> instance(Subject entity) {
        return context.instance(entity).map(InstanceKey::of);
    }

    private boolean isRunning(Subject entity) {
        return instance(entity).filter(this::isRunning).isPresent();
    }

    private boolean isRunning(InstanceKey instance) {
        return context.image().instance(instance).filter(one -> one.isRunning()).isPresent();
    }

    private void open(Page page, InstanceKey instance) {
        if (page == Page.TERMINAL && context.plans().refuseIfReadOnly()) {
            return;
        }
        var wanted = new Place(page, instance, 1);
        tabs.getTabs().stream()
                .filter(tab -> wanted.equals(tab.getUserData()))
                .findFirst()
                .ifPresentOrElse(tabs.getSelectionModel()::select, () -> add(wanted));
        show();
    }

    /// Identifies a tab by its page type and instance.
    ///
    /// @param number numbers the terminals of an instance from 1; 0 once the shell has exited
    private record Place(Page page, InstanceKey instance, int number) {
        Place ended() {
            return new Place(page, instance, 0);
        }
    }

    /// Opens another terminal in the instance of the selected tab, if that instance is running.
    private void addTerminal() {
        shownPlace()
                .filter(place -> isRunning(place.instance()))
                .ifPresent(place -> {
                    int last =
                            tabs.getTabs().stream()
                                    .map(tab -> (Place) tab.getUserData())
                                    .filter(other -> other.page() == Page.TERMINAL)
                                    .filter(other -> other.instance().equals(place.instance()))
                                    .mapToInt(Place::number)
                                    .max()
                                    .orElse(0);
                    add(new Place(Page.TERMINAL, place.instance(), last + 1));
                });
    }

    private Optional<Place> shownPlace() {
        return Optional.ofNullable(tabs.getSelectionModel().getSelectedItem())
                .map(tab -> (Place) tab.getUserData());
    }

    private void add(Place place) {
        var page = place.page();
        var instance = place.instance();
        var messages = context.shell().messages().get();
        var shown = context.lifetime().child();
        var title = messages.text("instances.tab." + page.word(), instance.title());
        var tab = new Tab(place.number() > 1 ? title + " " + place.number() : title);
        tab.setUserData(place);
        fill(tab, place, shown);
        tab.setOnClosed(_ -> {
            shown.close();
            if (tabs.getTabs().isEmpty()) {
                stage.ifPresent(Stage::close);
            }
        });
        tabs.getTabs().add(tab);
        tabs.getSelectionModel().select(tab);
    }

    private void fill(Tab tab, Place place, Lifetime shown) {
        switch (place.page()) {
            case TERMINAL -> showTerminal(tab, place, shown);
            case FILES -> {
                var files = InstanceFilePanes.open(context, place.instance(), shown);
                tab.setContent(files.node());
                tab.setOnCloseRequest(request -> {
                    if (!files.canClose()) {
                        request.consume();
                    }
                });
            }
        }
    }

    private void show() {
        var window = stage.orElseGet(this::make);
        stage = Optional.of(window);
        window.show();
        window.toFront();
    }

    private Stage make() {
        var window = new Stage();
        var content = new StackPane(tabs, moreTerminals());
        VBox.setVgrow(content, Priority.ALWAYS);
        var messages = context.shell().messages().get();
        var open = context.lifetime().child();
        var root = new StackPane(new VBox(bar(open), content));
        var scene = new Scene(root);
        WindowPlace.centred(900, 600).apply(window);
        var question = terminals.layer(messages, open, scene);
        root.getChildren().add(question);
        // Handles the new-terminal shortcut in an event filter, since the terminal consumes every
        // key event.
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> {
                    if (newTerminal.match(key) && !question.isVisible()) {
                        key.consume();
                        addTerminal();
                    }
                });
        context.shell().look().dress(scene, open);
        window.setScene(scene);
        MacWindowKeys.install(window, context.shell());
        window.getIcons().setAll(WindowIcons.all());
        window.setTitle(messages.text("instances.window", context.clusterName()));
        window.setOnCloseRequest(request -> {
            request.consume();
            if (tabs.getTabs().stream().allMatch(this::canClose)) {
                terminals.beforeClosing(window::close);
            }
        });
        window.setOnHidden(_ -> {
            stage = Optional.empty();
            List.copyOf(tabs.getTabs()).forEach(this::close);
            open.close();
        });
        return window;
    }

    /// Returns the button at the right end of the tab bar that opens another terminal.
    private Node moreTerminals() {
        var words = context.shell().messages().get().text("instances.terminal.more");
        var button = new Button("", Icons.of(MaterialDesignP.PLUS));
        button.setId("another-terminal");
        button.getStyleClass().add("plain");
        button.setFocusTraversable(false);
        button.setAccessibleText(words);
        button.setTooltip(new Tooltip(words + "  " + newTerminal.getDisplayText()));
        button.setOnAction(_ -> addTerminal());
        StackPane.setAlignment(button, Pos.TOP_RIGHT);
        return button;
    }

    /// Returns the bar that repeats the main window's cluster mark (such as production), since
    /// commands typed in a terminal run without confirmation.
    private Node bar(Lifetime open) {
        var name = new Label(context.clusterName());
        var mark = Widgets.label("", "pill");
        var bar = Widgets.row(10, name, mark);
        bar.setId("instance-mark");
        bar.setMinHeight(34);
        bar.getStyleClass().addAll("top-bar", "marked");
        open.follow(
                context.shell().mark(),
                pill -> {
                    Widgets.show(bar, pill.isPresent());
                    pill.ifPresent(one -> {
                        ToneStyle.paint(bar, one.tone());
                        ToneStyle.paint(mark, one.tone());
                        mark.setText(context.shell().messages().get().text(one.text()));
                    });
                });
        return bar;
    }

    /// Returns whether a tab agrees to close. Selects it if it refuses because of unsaved work.
    private boolean canClose(Tab tab) {
        if (((Place) tab.getUserData()).page() == Page.TERMINAL) {
            return true; // one question covers them all
        }
        var request = new Event(Tab.TAB_CLOSE_REQUEST_EVENT);
        Optional.ofNullable(tab.getOnCloseRequest()).ifPresent(asked -> asked.handle(request));
        if (request.isConsumed()) {
            tabs.getSelectionModel().select(tab);
        }
        return !request.isConsumed();
    }

    private void close(Tab tab) {
        tabs.getTabs().remove(tab);
        tab.getOnClosed().handle(new Event(Tab.CLOSED_EVENT));
    }

    private void showTerminal(Tab tab, Place place, Lifetime shown) {
        var terminal =
                new TerminalTab(
                        context,
                        place.instance(),
                        tab.selectedProperty(),
                        shown,
                        () -> tab.setUserData(place.ended()));
        tab.setContent(terminal.node());
        var loss = Phrase.of("instances.terminal.unfinished", place.instance().title());
        context.shell().unfinished().add(loss, terminal::isOpen, shown);
        terminals.add(loss, terminal::isOpen, shown);
        tab.setOnCloseRequest(request -> {
            if (terminal.isOpen()) {
                request.consume();
                terminals.beforeClosing(loss, () -> close(tab));
            }
        });
        terminal.connect();
    }
}
