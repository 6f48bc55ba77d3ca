package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.settings.SecretValues;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the tabs of the settings, and below them the unsaved edits with Discard and Review.
final class SettingsFrame {

    private static final int NAMED = 3;
    private static final List<SettingsTab> ORDER = List.of(SettingsTab.values());

    private final SettingsPages pages;
    private final SettingsEditor editor;
    private final ObjectProperty<SettingsTab> chosen;
    private final Messages messages;
    private final Lifetime lifetime;
    private final TabPane tabs = new TabPane();
    private Lifetime page = new Lifetime();

    SettingsFrame(
            SettingsPages pages,
            ObjectProperty<SettingsTab> chosen,
            Messages messages,
            Lifetime lifetime) {
        this.pages = pages;
        this.editor = pages.editor();
        this.chosen = chosen;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node node() {
        var title = Widgets.label(messages.text("settings.title"), "view-title");
        title.setMinHeight(32);
        var card = new VBox(tabs(), conflict(), footer());
        card.getStyleClass().add("settings-card");
        card.setMinHeight(0);
        VBox.setVgrow(card, Priority.ALWAYS);
        Widgets.stretch(title);
        var help =
                Widgets.link(
                        "settings-help",
                        messages.text("settings.help"),
                        () -> pages.showGuide(chosen.get()));
        var head = new HBox(title, help);
        head.setAlignment(Pos.CENTER_LEFT);
        var root = new VBox(head, card);
        root.setId("settings");
        root.setMinWidth(0);
        root.getStyleClass().add("table-view-page");
        for (var sheet : List.of("/css/plan.css", "/css/settings.css")) {
            root.getStylesheets().add(Widgets.styleSheet(sheet));
        }
        return root;
    }

    private Node tabs() {
        tabs.setId("settings-tabs");
        tabs.getStyleClass().addAll("inspector-tabs", "keyboard-home");
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.setMinHeight(0);
        VBox.setVgrow(tabs, Priority.ALWAYS);
        for (var one : ORDER) {
            var tab = new Tab(messages.text(one.title()));
            tab.setId("settings-tab-" + one.word());
            tabs.getTabs().add(tab);
        }
        var selection = tabs.getSelectionModel();
        lifetime.follow(chosen, tab -> selection.select(ORDER.indexOf(tab)));
        selection
                .selectedIndexProperty()
                .addListener((_, _, index) -> chosen.set(ORDER.get(index.intValue())));
        lifetime.follow(chosen.flatMap(pages::wanted), this::show);
        return tabs;
    }

    private void show(SettingsPages.Page wanted) {
        page.close();
        page = lifetime.child();
        tabs.getTabs().forEach(tab -> tab.setContent(null));
        tabs.getTabs()
                .get(ORDER.indexOf(wanted.tab()))
                .setContent(pages.open(wanted, messages, page));
    }

    /// Returns the box that lets the user keep their edit or the server's value, for the first key
    /// that changed on the server while it was edited.
    private Node conflict() {
        var place = new VBox(4);
        place.setId("settings-conflict");
        place.getStyleClass().add("settings-conflict");
        lifetime.follow(
                editor.state(),
                state -> {
                    var first = state.conflicts().stream().findFirst();
                    Widgets.show(place, first.isPresent());
                    place.getChildren()
                            .setAll(first.map(edit -> choice(edit, state)).orElse(List.of()));
                });
        return place;
    }

    private List<Node> choice(SettingChange edit, SettingsEditor.State state) {
        var stored = SecretValues.shown(edit.key(), state.stored(edit.member(), edit.key()));
        var remark =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("settings.conflict", edit.key()),
                        Phrase.of(
                                "settings.conflict.both",
                                stored,
                                SecretValues.shown(edit.key(), edit.after())));
        var theirs = button("settings-theirs", "settings.conflict.theirs", () -> editor.drop(edit));
        var mine = button("settings-mine", "settings.conflict.mine", () -> editor.keep(edit));
        List.of(theirs, mine).forEach(button -> button.getStyleClass().add("link"));
        var buttons = new HBox(8, theirs, mine);
        buttons.setAlignment(Pos.CENTER_RIGHT);
        return List.of(RemarkBox.of(remark, messages), buttons);
    }

    private Node footer() {
        var summary = Widgets.wrapped("", "settings-note");
        summary.setId("settings-summary");
        summary.setMaxSize(Double.MAX_VALUE, 40);
        HBox.setHgrow(summary, Priority.ALWAYS);
        var discard = button("settings-discard", "settings.discard", editor::discard);
        var review = button("settings-review", "settings.review", editor::review);
        review.getStyleClass().add("accent");
        lifetime.follow(
                editor.state(),
                state -> {
                    var edits = state.draft().changes();
                    var problem =
                            edits.stream()
                                    .flatMap(edit ->
                                            state
                                                    .problem(edit)
                                                    .map(why ->
                                                            Phrase.of(
                                                                    "settings.summary.problem",
                                                                    edit.key(),
                                                                    why))
                                                    .stream())
                                    .findFirst();
                    var keys =
                            Phrase.firstOf(
                                    edits.stream().map(SettingChange::key).distinct().toList(),
                                    NAMED,
                                    ", ");
                    summary.setText(
                            messages.text(
                                    problem.orElse(
                                            Phrase.of("settings.summary", edits.size(), keys))));
                    ToneStyle.paint(summary, problem.isPresent() ? Tone.DANGER : Tone.NEUTRAL);
                    discard.setDisable(edits.isEmpty());
                    review.setDisable(
                            edits.isEmpty() || problem.isPresent() || !state.conflicts().isEmpty());
                });
        var footer = new HBox(12, summary, discard, review);
        footer.getStyleClass().add("settings-footer");
        footer.setMinHeight(Region.USE_PREF_SIZE);
        return footer;
    }

    private Button button(String id, String key, Runnable action) {
        var button = Widgets.button(id, messages.text(key), action);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }
}
