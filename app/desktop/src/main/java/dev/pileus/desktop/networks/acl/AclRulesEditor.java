package dev.pileus.desktop.networks.acl;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Edits the rules of one direction: a list, and below it the fields of the selected rule.
final class AclRulesEditor {
    private static final AclRule NEW = AclRule.parse("action=allow protocol=tcp state=enabled");
    private static final int LIST_HEIGHT = 124;
    private static final int GAP = 10;

    private final NetworkAcl.Direction direction;
    private final List<String> actions;
    private final ObservableList<Draft> drafts = FXCollections.observableArrayList();
    private final ObjectProperty<List<AclRule>> rules = new SimpleObjectProperty<>(List.of());

    AclRulesEditor(NetworkAcl.Direction direction, List<AclRule> present, List<String> actions) {
        this.direction = direction;
        this.actions = actions;
        present.forEach(rule -> drafts.add(new Draft(rule)));
        drafts.subscribe(this::publish);
        publish();
    }

    /// The input for one rule. Values that its protocol does not take are kept, but not sent.
    private final class Draft {
        private final List<SimpleStringProperty> values;
        private final ObjectProperty<AclRule> rule;

        Draft(AclRule first) {
            rule = new SimpleObjectProperty<>(first);
            values =
                    AclRule.KEYS.stream()
                            .map(key -> new SimpleStringProperty(first.get(key)))
                            .toList();
            values.forEach(value ->
                    value.subscribe((_, _) -> {
                        rule.set(AclRule.of(key -> takes(key) ? value(key).get() : ""));
                        publish();
                    }));
        }

        StringProperty value(String key) {
            return values.get(AclRule.KEYS.indexOf(key));
        }

        boolean takes(String key) {
            return AclRule.takes(value("protocol").get(), key);
        }
    }

    ObservableValue<List<AclRule>> rules() {
        return rules;
    }

    /// Returns what is wrong with the first rule that a server would refuse.
    Optional<Phrase> fault() {
        var seen = new HashSet<AclRule>();
        for (var rule : rules.get()) {
            int number = seen.size() + 1;
            var fault = seen.add(rule) ? rule.fault() : Optional.of(Phrase.of("acl.bad.twice"));
            if (fault.isPresent()) {
                return Optional.of(Phrase.of("acl.bad.rule", title(), number, fault.get()));
            }
        }
        return Optional.empty();
    }

    /// Draws the editor into an empty form.
    Form.Choice<NetworkAcl.Direction> choice(Form form) {
        var list = list(form.messages());
        var selected = list.getSelectionModel().selectedItemProperty();
        var add =
                button(
                        "add",
                        form,
                        () -> {
                            drafts.add(new Draft(NEW));
                            list.getSelectionModel().selectLast();
                            list.scrollTo(drafts.size() - 1);
                        });
        var remove = button("remove", form, () -> drafts.remove(selected.get()));
        remove.disableProperty().bind(selected.isNull());
        HBox.setHgrow(list, Priority.ALWAYS);
        form.add(new HBox(GAP, list, new VBox(GAP, add, remove)))
                .changing(
                        id("fields"),
                        () -> Optional.ofNullable(selected.get()).map(draft -> fields(draft, form)),
                        selected);
        return new Form.Choice<>(direction, id("tab"), title(), form);
    }

    private ListView<Draft> list(Messages messages) {
        var list = new ListView<>(drafts);
        list.setId(id("rules"));
        list.setAccessibleText(messages.text(title()));
        list.setPrefHeight(LIST_HEIGHT);
        list.setFixedCellSize(28);
        list.setPlaceholder(new Label(messages.text("acl.rules.none")));
        list.setCellFactory(_ -> {
            var cell = new ListCell<Draft>();
            cell.textProperty()
                    .bind(
                            cell.itemProperty()
                                    .flatMap(draft -> draft.rule)
                                    .map(rule -> messages.text(rule.summary())));
            return cell;
        });
        list.getSelectionModel().selectFirst();
        return list;
    }

    private Button button(String name, Form form, Runnable run) {
        var button = new Button(form.messages().text("acl.rules." + name));
        button.setId(id(name));
        button.setMaxWidth(Double.MAX_VALUE);
        button.setOnAction(_ -> run.run());
        return button;
    }

    private Node fields(Draft draft, Form form) {
        return new VBox(
                GAP,
                row(draft, form, "action", "protocol", "state", "description"),
                row(
                        draft,
                        form,
                        "source",
                        "source_port",
                        "destination",
                        "destination_port",
                        "icmp_type",
                        "icmp_code"));
    }

    private Node row(Draft draft, Form form, String... keys) {
        return new HBox(
                GAP,
                Stream.of(keys).map(key -> field(draft, form.part(), key)).toArray(Node[]::new));
    }

    private Node field(Draft draft, Form form, String key) {
        var any = Phrase.of("acl.any");
        var value = draft.value(key);
        form.section(Phrase.of("acl.field." + key));
        switch (key) {
            case "action" -> form.select(id(key), value, actions);
            case "state" -> form.select(id(key), value, AclRule.STATES);
            case "protocol" ->
                    form.select(
                            id(key),
                            value,
                            Stream.concat(Stream.of(""), AclRule.PROTOCOLS.stream()).toList(),
                            any);
            default ->
                    HBox.setHgrow(
                            form.text(
                                            id(key),
                                            value,
                                            key.equals("description") ? Phrase.verbatim("") : any)
                                    .node(),
                            Priority.ALWAYS);
        }
        var node = form.node();
        node.visibleProperty().bind(draft.value("protocol").map(_ -> draft.takes(key)));
        node.managedProperty().bind(node.visibleProperty());
        return node;
    }

    private void publish() {
        rules.set(drafts.stream().map(draft -> draft.rule.get()).toList());
    }

    private Phrase title() {
        return Phrase.of("acl.rules." + direction.key());
    }

    private String id(String part) {
        return "acl-" + direction.key() + "-" + part;
    }
}
