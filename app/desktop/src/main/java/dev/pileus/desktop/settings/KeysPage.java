package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.settings.ServerKeys;
import dev.pileus.model.settings.SettingCatalog;
import dev.pileus.model.settings.SettingKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the searchable list of all server configuration keys.
final class KeysPage {

    /// The maximum number of configuration keys listed at once; the search finds the others.
    private static final int MOST_ROWS = 150;

    private final ClusterContext context;
    private final SettingsEditor editor;
    private final KeyBrowser browser;
    private final Messages messages;
    private final Lifetime lifetime;
    private final VBox list = new VBox(16);
    private final VBox status = new VBox(8);
    private final Map<Row, Node> rows = new HashMap<>();

    /// A configuration key's row in the list, for one member or the whole cluster.
    ///
    /// @param missing why the key cannot be edited at the moment
    private record Row(SettingKey key, String member, Optional<Phrase> missing) {}

    KeysPage(
            ClusterContext context,
            SettingsEditor editor,
            KeyBrowser browser,
            Messages messages,
            Lifetime lifetime) {
        this.context = context;
        this.editor = editor;
        this.browser = browser;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node node() {
        browser.start(lifetime);
        list.setId("settings-keys");
        List<ObservableValue<?>> causes =
                List.of(
                        browser.search,
                        browser.member,
                        browser.catalog,
                        browser.catalogFailure,
                        browser.memberMissing,
                        editor.state());
        for (var cause : causes) {
            lifetime.atEnd(cause.subscribe((_, _) -> show())::unsubscribe);
        }
        show();
        var scrolled =
                new SettingsForm(editor, context.cluster().image(), messages, lifetime)
                        .add(status)
                        .add(list)
                        .node();
        VBox.setVgrow(scrolled, Priority.ALWAYS);
        return new VBox(bar(), scrolled);
    }

    private Node bar() {
        var search = new TextField();
        search.setId("settings-search");
        search.setPromptText(messages.text("settings.keys.search"));
        search.setAccessibleText(search.getPromptText());
        lifetime.bind(search.textProperty(), browser.search);
        search.setOnAction(_ -> browser.addable().ifPresent(this::add));
        HBox.setHgrow(search, Priority.ALWAYS);
        var bar = new HBox(10, search);
        bar.getStyleClass().add("settings-bar");
        if (!browser.member.get().isEmpty()) {
            var title = Widgets.label(messages.text("settings.keys.member"), "quiet-text");
            title.setMinWidth(Region.USE_PREF_SIZE);
            var members = members();
            title.setLabelFor(members);
            bar.getChildren().addAll(title, members);
        }
        return bar;
    }

    private Node members() {
        var box = new ComboBox<String>();
        box.setId("settings-member");
        box.setPrefWidth(140);
        box.setMinWidth(110);
        lifetime.follow(
                context.cluster().image().map(image -> image.memberNames()),
                names -> {
                    box.getItems()
                            .setAll(names.stream().sorted(NaturalOrder.IGNORING_CASE).toList());
                    box.setValue(browser.member.get());
                });
        box.valueProperty()
                .addListener(
                        (_, _, name) -> Optional.ofNullable(name).ifPresent(browser.member::set));
        return box;
    }

    private void show() {
        boolean loading = browser.catalog.get().isEmpty() && browser.catalogFailure.get().isEmpty();
        var found =
                loading
                        ? List.<SettingKey>of()
                        : browser.keys().stream()
                                .filter(key ->
                                        SettingCatalog.matches(key, browser.search.get(), messages))
                                .toList();
        var shown =
                found.stream()
                        .limit(MOST_ROWS)
                        .map(key -> rows.computeIfAbsent(row(key), this::draw))
                        .toList();
        // Keeps the existing rows in place: a row that is removed and added again loses the focus.
        list.getChildren().retainAll(shown);
        for (int index = 0; index < shown.size(); index++) {
            if (index == list.getChildren().size()
                    || !list.getChildren().get(index).equals(shown.get(index))) {
                list.getChildren().add(index, shown.get(index));
            }
        }
        status.getChildren()
                .setAll(loading ? List.of(quiet("settings.keys.reading")) : status(found.size()));
        Widgets.show(status, !status.getChildren().isEmpty());
    }

    private List<Node> status(int found) {
        var lines = new ArrayList<Node>();
        browser.catalogFailure
                .get()
                .ifPresent(why -> {
                    lines.add(
                            RemarkBox.of(
                                    new Remark(Tone.DANGER, Phrase.of("settings.keys.unread"), why),
                                    messages));
                    lines.add(retry());
                });
        if (browser.catalog.get().filter(catalog -> !catalog.described()).isPresent()) {
            lines.add(quiet("settings.keys.builtIn"));
        }
        var addable = browser.addable();
        addable.ifPresent(key ->
                lines.add(
                        Widgets.link(
                                "settings-add",
                                messages.text("settings.keys.add", key.name()),
                                () -> add(key))));
        if (found == 0 && addable.isEmpty()) {
            lines.add(quiet("settings.keys.none"));
        } else if (found > MOST_ROWS) {
            lines.add(quiet("settings.keys.many", MOST_ROWS, found));
        }
        return lines;
    }

    private void add(SettingKey key) {
        browser.add(key);
        show();
        Optional.ofNullable(rows.get(row(key)))
                .map(row -> row.lookup(".text-input"))
                .ifPresent(Node::requestFocus);
    }

    private Row row(SettingKey key) {
        return key.local()
                ? new Row(key, browser.member.get(), browser.memberMissing.get())
                : new Row(key, SettingsEditor.CLUSTER, Optional.empty());
    }

    private Node draw(Row row) {
        var key = row.key();
        if (key.name().equals(ServerKeys.SCRIPTLET)) {
            var title = messages.text("settings.keys.scriptlet");
            return withoutInput(
                    key,
                    Widgets.link(
                            "settings-to-placement",
                            title,
                            () -> SettingsTab.PLACEMENT.show(context.shell())));
        }
        if (browser.catalog.get().filter(catalog -> catalog.isTemplate(key)).isPresent()) {
            return withoutInput(key, quiet("settings.keys.template"));
        }
        return row.missing()
                .map(why ->
                        withoutInput(
                                key,
                                new VBox(
                                        2,
                                        Widgets.uncut(messages.text(why), "settings-cell"),
                                        retry())))
                .orElseGet(() ->
                        new SettingField(editor, row.member(), key, messages, lifetime).listed());
    }

    private Node withoutInput(SettingKey key, Region instead) {
        return SettingField.listed(key, instead, messages);
    }

    private Node retry() {
        return Widgets.link(
                "settings-retry",
                messages.text("settings.keys.retry"),
                () -> browser.readAgain(lifetime));
    }

    private Label quiet(String key, Object... arguments) {
        return Widgets.uncut(messages.text(key, arguments), "quiet-text");
    }
}
