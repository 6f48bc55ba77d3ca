package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.FormCatalog;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/// Lays out a form: the search and sections at the left, their content, and the bar below.
final class FormPane {
    private static final String RESOURCES = "resources";
    private static final String PROFILES = "profiles";
    private static final String YAML = "yaml";

    private final FormEditor editor;
    private final List<Function<FormEditor, Content>> parts;
    private final Messages messages;
    private final Lifetime lifetime;
    private final BorderPane node = new BorderPane();
    private final TextField search = new TextField();
    private final VBox buttons = new VBox(2);
    private Optional<KeyRows> rows = Optional.empty();
    private Lifetime content;
    private String shownSection = "";

    FormPane(
            FormEditor editor,
            List<Function<FormEditor, Content>> parts,
            Messages messages,
            Lifetime lifetime) {
        this.editor = editor;
        this.parts = parts;
        this.messages = messages;
        this.lifetime = lifetime;
        content = lifetime.child();
        search.setId("form-search");
        search.setPromptText(messages.text("forms.search"));
        search.setAccessibleText(search.getPromptText());
        search.textProperty()
                .addListener((_, _, text) -> {
                    if (!text.equals(place().search())) {
                        editor.place().set(new FormEditor.Place(place().section(), text, ""));
                    }
                });
        node.setId("form");
        node.getStylesheets().add(Widgets.styleSheet("/css/forms.css"));
        node.setLeft(Widgets.styled(new VBox(10, search, buttons), "form-sections"));
        node.setBottom(new FormBar(editor).open(messages, lifetime));
        listSections();
        lifetime.follow(editor.place(), place -> show(place.focus()));
        var described =
                editor.form()
                        .map(_ -> sections())
                        .subscribe((_, _) -> {
                            listSections();
                            if (!section().equals(shownSection)) {
                                show("");
                            }
                        });
        lifetime.atEnd(described::unsubscribe);
    }

    Node node() {
        return node;
    }

    private FormEditor.Place place() {
        return editor.place().get();
    }

    private List<String> sections() {
        var form = editor.form().getValue();
        var all = new ArrayList<>(form.catalog().sections());
        if (form.subject() instanceof Entity.Instance) {
            all.add(PROFILES);
        }
        all.addAll(List.of(FormCatalog.OTHER, YAML));
        return all;
    }

    private String section() {
        return sections().contains(place().section()) ? place().section() : sections().getFirst();
    }

    private void listSections() {
        buttons.getChildren().setAll(sections().stream().map(this::button).toList());
        markSection();
    }

    private Button button(String section) {
        var button =
                Widgets.button(
                        "form-section-" + section,
                        messages.text("forms.section." + section),
                        () -> editor.place().set(new FormEditor.Place(section, "", "")));
        button.setUserData(section);
        button.setMaxWidth(Double.MAX_VALUE);
        return Widgets.styled(button, "form-section");
    }

    private void markSection() {
        buttons.getChildren()
                .forEach(button ->
                        button.pseudoClassStateChanged(
                                PseudoClass.getPseudoClass("selected"),
                                place().search().isBlank()
                                        && section().equals(button.getUserData())));
    }

    private void show(String focus) {
        content.close();
        content = lifetime.child();
        rows = Optional.empty();
        shownSection = section();
        var text = place().search();
        if (!search.getText().equals(text)) {
            search.setText(text);
        }
        markSection();
        node.setCenter(
                text.isBlank()
                        ? open(section())
                        : scrolled(
                                keys(form -> form.search(text, editor.member(), messages), false)));
        FxThread.later(() -> {
            node.applyCss();
            rows.ifPresent(shown -> shown.focus(focus));
        });
    }

    private Node open(String section) {
        if (section.equals(YAML)) {
            return new YamlSection(editor, messages, content).node();
        }
        if (section.equals(PROFILES)) {
            return scrolled(new VBox(new ProfileList(editor).open(messages, content)));
        }
        // Few of a network's keys are ever set, unlike the limits of an instance.
        boolean foldsUnset =
                editor.form().getValue().subject() instanceof Entity.Network
                        && place().focus().isEmpty();
        var body = keys(form -> form.fields(section, editor.member()), foldsUnset);
        if (section.equals(RESOURCES)) {
            parts.forEach(
                    part -> body.getChildren().add(part.apply(editor).open(messages, content)));
        } else if (section.equals(FormCatalog.OTHER)) {
            body.getChildren()
                    .addFirst(Widgets.uncut(messages.text("forms.other.hint"), "form-note"));
        }
        return scrolled(body);
    }

    private VBox keys(Function<ConfigForm, List<SharedConfig.Field>> fields, boolean foldsUnset) {
        var shown = new KeyRows(editor, fields, foldsUnset, messages, content);
        rows = Optional.of(shown);
        return new VBox(12, shown.node());
    }

    private static Node scrolled(VBox body) {
        body.setMinWidth(0);
        return Widgets.scrolled(Widgets.styled(body, "form-body"), "form-scroll");
    }
}
