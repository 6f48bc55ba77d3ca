package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.Property;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Builds a wizard page from titled sections, top to bottom. Fields are bound to properties that
/// outlive the page, so that input survives both Back and a change of language.
public final class Form {
    private static final int BETWEEN_SECTIONS = 14;
    private static final int WITHIN_SECTION = 6;

    private final Messages messages;
    private final Lifetime lifetime;
    private final VBox page = new VBox(BETWEEN_SECTIONS);
    private @Nullable VBox section;
    private @Nullable Label sectionTitle;

    /// Creates an empty form.
    ///
    /// @param lifetime of the page; its end releases all bindings
    public Form(Messages messages, Lifetime lifetime) {
        this.messages = messages;
        this.lifetime = lifetime;
    }

    /// An alternative of [Form#choice], with the form that is shown while it is selected.
    public record Choice<E>(E value, String id, Phrase title, Form content) {}

    /// An alternative of [Form#options].
    ///
    /// @param hint a sentence that explains it
    public record Option<E>(E value, String id, Phrase title, Phrase hint) {}

    Lifetime lifetime() {
        return lifetime;
    }

    /// Creates an empty form with the same language and lifetime, e.g. for the content of a choice.
    public Form part() {
        return new Form(messages, lifetime);
    }

    /// Returns the page's root node.
    public Parent node() {
        return page;
    }

    /// Returns the localised messages in the page's language.
    public Messages messages() {
        return messages;
    }

    public Form id(String id) {
        page.setId(id);
        return this;
    }

    /// Adds the page's title and an explanation below it.
    public Form heading(Phrase title, Phrase explanation) {
        return heading(title, () -> explanation);
    }

    /// Adds the page's title and an explanation that is recomputed whenever one of the observable
    /// `causes` changes.
    public Form heading(Phrase title, Supplier<Phrase> explanation, ObservableValue<?>... causes) {
        var hint = label("quiet-text");
        follow(() -> hint.setText(messages.text(explanation.get())), causes);
        return block(new VBox(4, label("page-title", title), hint));
    }

    /// Adds a coloured box that reports an outcome.
    public Form verdict(Tone tone, Phrase headline, Phrase explanation) {
        var box = new VBox(4, label("verdict-title", headline));
        if (!messages.text(explanation).isEmpty()) {
            box.getChildren().add(label("verdict-advice", explanation));
        }
        box.getStyleClass().addAll("verdict", tone.styleClass());
        return block(box);
    }

    /// Adds a paragraph of muted text outside any section.
    public Form explanation(Phrase text) {
        return block(label("quiet-text", text));
    }

    /// Begins a titled section, which holds the fields that are added after it.
    public Form section(Phrase title) {
        sectionTitle = label("field-title", title);
        section = new VBox(WITHIN_SECTION, sectionTitle);
        page.getChildren().add(section);
        return this;
    }

    /// Adds a node to the current section, or to the page if no section has begun.
    public Form add(Node node) {
        if (section == null) {
            return block(node);
        }
        section.getChildren().add(node);
        return this;
    }

    /// Adds a node outside the current section, such as a part with sections of its own.
    public Form block(Node node) {
        page.getChildren().add(node);
        return this;
    }

    /// Adds a single-line text field.
    public Form text(String id, StringProperty value, Phrase prompt) {
        return text(id, value, prompt, new TextField());
    }

    /// Adds a single-line text field in a monospaced font.
    public Form code(String id, StringProperty value, Phrase prompt) {
        var field = new TextField();
        field.getStyleClass().add("mono");
        return text(id, value, prompt, field);
    }

    private Form text(String id, StringProperty value, Phrase prompt, TextField field) {
        field.setPromptText(messages.text(prompt));
        field(id, field, value);
        field.selectAll();
        return this;
    }

    /// Adds a field for a local file path, with a button that opens the system's file chooser.
    public Form file(String id, StringProperty value, Phrase prompt) {
        return labelled(new PathField(id, value, messages, lifetime).forFile(prompt));
    }

    /// Adds a field for a local folder, with a button that opens the system's chooser.
    public Form folder(String id, StringProperty value) {
        return labelled(new PathField(id, value, messages, lifetime).forFolder());
    }

    /// Adds a field for the path of a file to write, with a button that opens the system's chooser.
    public Form newFile(String id, StringProperty value) {
        return labelled(new PathField(id, value, messages, lifetime).forNewFile());
    }

    /// Adds a password field.
    public Form secret(String id, StringProperty value) {
        return field(id, new PasswordField(), value);
    }

    /// Adds a text area for a join or trust token; see [TokenArea].
    ///
    /// @param enter runs when the user presses Enter
    public Form token(String id, StringProperty value, Runnable enter) {
        return field(id, new TokenArea(enter), value);
    }

    private Form field(String id, TextInputControl field, StringProperty value) {
        field.setId(id);
        lifetime.bind(field.textProperty(), value);
        return labelled(field);
    }

    /// Adds an editable combo box, which suggests values and accepts any other.
    public Form suggesting(String id, StringProperty value, ObservableList<String> offered) {
        var box = new ComboBox<>(offered);
        box.setEditable(true);
        box.setMaxWidth(Double.MAX_VALUE);
        box.getEditor().setId(id);
        // Binds both the combo box's value and its editor's text: otherwise the box overwrites
        // typed text with its previous value.
        lifetime.bind(box.valueProperty(), value);
        lifetime.bind(box.getEditor().textProperty(), value);
        return labelled(box);
    }

    /// Returns the keys whose check box is ticked, in the map's order.
    public static <K> List<K> ticked(Map<K, BooleanProperty> boxes) {
        return boxes.entrySet().stream()
                .filter(box -> box.getValue().get())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Adds a drop-down list.
    public Form select(String id, StringProperty chosen, List<String> offered) {
        return select(id, chosen, offered, Phrase.verbatim(""));
    }

    /// Adds a drop-down list that shows the empty value as `none`.
    public Form select(String id, StringProperty chosen, List<String> offered, Phrase none) {
        return select(
                id, chosen, offered, value -> value.isEmpty() ? none : Phrase.verbatim(value));
    }

    /// Adds a drop-down list that shows each value by its title.
    public <T> Form select(
            String id, Property<T> chosen, List<T> offered, Function<T, Phrase> title) {
        var box = new ComboBox<T>();
        box.setId(id);
        Widgets.setTitles(box, value -> messages.text(title.apply(value)));
        box.getItems().setAll(offered);
        lifetime.bind(box.valueProperty(), chosen);
        return labelled(box);
    }

    /// Adds a monospaced text area in which Tab moves the focus.
    public Form lines(String id, StringProperty value, int rows) {
        var area = Widgets.lines(rows);
        area.setMinHeight(48);
        return field(id, area, value);
    }

    /// Adds a row of check boxes; each has the id `ID-NAME`.
    public Form ticks(String id, Map<String, BooleanProperty> boxes) {
        var row = new FlowPane(16, 8);
        boxes.forEach((name, ticked) -> {
            var box = new CheckBox(name);
            box.setMnemonicParsing(false);
            box.setId(id + "-" + name);
            lifetime.bind(box.selectedProperty(), ticked);
            row.getChildren().add(box);
        });
        return add(row);
    }

    /// Adds a single check box.
    public Form tick(String id, Phrase title, BooleanProperty ticked) {
        var box = new CheckBox(messages.text(title));
        box.setId(id);
        lifetime.bind(box.selectedProperty(), ticked);
        return add(box);
    }

    private Form labelled(Node input) {
        if (sectionTitle != null) {
            sectionTitle.setLabelFor(input);
        }
        return add(input);
    }

    /// Adds a line of muted text below a field.
    public Form note(Phrase text) {
        return add(label("field-note", text));
    }

    /// Adds a note that is recomputed whenever one of the observable `causes` changes, and hidden
    /// while it is empty.
    public Form note(Supplier<Note> note, ObservableValue<?>... causes) {
        var label = label("field-note");
        follow(
                () -> {
                    var now = note.get();
                    ToneStyle.paint(label, now.tone());
                    var text = messages.text(now.text());
                    label.setText(text);
                    Widgets.show(label, !text.isEmpty());
                },
                causes);
        return add(label);
    }

    /// Adds the error that the input has, if any; see [#note(Supplier, ObservableValue...)].
    public Form fault(Supplier<Optional<Phrase>> fault, ObservableValue<?>... causes) {
        return note(
                () -> fault.get().map(text -> new Note(Tone.DANGER, text)).orElse(Note.NONE),
                causes);
    }

    /// Adds content that is recomputed whenever one of the observable `causes` changes, and hidden
    /// while it is absent.
    public Form changing(
            String id, Supplier<Optional<Node>> content, ObservableValue<?>... causes) {
        var place = new VBox();
        place.setId(id);
        follow(
                () -> {
                    var node = content.get();
                    Widgets.show(place, node.isPresent());
                    // Replaces the node only if it differs: adding the same node again would take
                    // its focus away.
                    if (!place.getChildren().equals(node.stream().toList())) {
                        place.getChildren().setAll(node.stream().toList());
                    }
                },
                causes);
        return add(place);
    }

    /// Creates a label that shows a note as a coloured box, without adding it to a form.
    public static Node remark(Messages messages, Note note) {
        var label =
                Widgets.wrapped(messages.text(note.text()), "verdict", note.tone().styleClass());
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    /// Adds a shell command with a button that copies it.
    public Form command(String command) {
        var text = label("mono", Phrase.verbatim(command));
        Widgets.stretch(text);
        var copy = CopyBox.button(messages, Phrase.of("wizard.copy"), command);
        var line = Widgets.row(8, text, copy);
        line.getStyleClass().addAll("command-box", "line");
        return add(line);
    }

    /// Formats a fingerprint for visual comparison: two lines of eight groups of four digits.
    public static String grouped(Fingerprint fingerprint) {
        return fingerprint.hex().replaceAll("(.{4})(?=.)", "$1 ").replaceFirst("(.{39}) ", "$1\n");
    }

    /// Adds a two-column table of names and values.
    public Form facts(List<Fact> facts) {
        return add(FactTable.of(messages, facts));
    }

    /// Adds a row of toggle buttons, and below it the content of the selected one.
    public <E> Form choice(ObjectProperty<E> chosen, List<Choice<E>> choices) {
        var row = ChoiceRow.of(messages, chosen, choices, lifetime);
        return block(row.buttons()).block(row.contents());
    }

    /// Adds a vertical list of radio buttons, each with an explanation.
    public <E> Form options(ObjectProperty<E> chosen, List<Option<E>> options) {
        return add(OptionList.of(messages, chosen, options, lifetime));
    }

    private Label label(String styleClass, Phrase text) {
        var label = label(styleClass);
        label.setText(messages.text(text));
        return label;
    }

    static Label label(String styleClass) {
        var label = Widgets.wrapped("", styleClass);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    void follow(Runnable update, ObservableValue<?>... causes) {
        update.run();
        for (var cause : causes) {
            lifetime.follow(cause, _ -> update.run());
        }
    }
}
