package dev.pileus.desktop.instances.forms.devices;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.instances.forms.ValueInput;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.definitions.PoolVolumes;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.instances.forms.devices.DeviceDraft;
import dev.pileus.model.instances.forms.devices.DeviceKeys;
import dev.pileus.model.instances.forms.devices.DeviceKind;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The dialog that adds or edits one device.
final class DeviceWorkflow extends FormWorkflow {
    private final ClusterContext context;
    private final boolean adds;
    private final Consumer<Result> finished;
    private final StringProperty name;
    private final ObjectProperty<DeviceDraft> draft;

    /// Replaced only when other inputs are needed, so that typing keeps the focus.
    private final ObjectProperty<DeviceKeys> keys;

    private final ObjectProperty<Note> volumeNote = new SimpleObjectProperty<>(Note.NONE);
    private String focused = "";

    record Result(String name, DeviceDraft device) {}

    /// Creates the dialog.
    ///
    /// @param existing the name of the device; empty for a new one
    DeviceWorkflow(
            ClusterContext context,
            Optional<String> existing,
            DeviceDraft first,
            Consumer<Result> finished) {
        super(
                context.tasks(),
                Phrase.of(
                        existing.isEmpty() ? "devices.title.add" : "devices.title.edit",
                        first.form().subject().name(),
                        existing.<Phrase>map(Phrase::verbatim).orElse(first.kind().title())),
                Phrase.of(
                        first.kind() == DeviceKind.NEW_VOLUME ? "devices.create" : "devices.keep"));
        this.context = context;
        this.finished = finished;
        adds = existing.isEmpty();
        name = new SimpleStringProperty(existing.orElseGet(first::freeName));
        draft = new SimpleObjectProperty<>(first);
        keys = new SimpleObjectProperty<>(new DeviceKeys(first, List.of()));
        watch(List.of(name, draft));
        readVolumes();
    }

    @Override
    protected void fill(Form form) {
        form.explanation(Phrase.of("devices.hint." + draft.get().kind().id()))
                .note(volumeNote::get, volumeNote)
                .changing("device-options", () -> Optional.of(inputs(form.messages())), keys)
                .fault(this::problem, draft, name);
    }

    private Node inputs(Messages messages) {
        var rows = new VBox(10);
        for (var key : keys.get().shown()) {
            var input =
                    new ValueInput(
                            "device-option-" + key.name().replace('.', '-'),
                            key,
                            draft.get().get(key.name()),
                            messages,
                            value -> set(key, value));
            var usual =
                    key.choices().contains(key.usual())
                            ? key.shown(key.usual())
                            : Phrase.verbatim(key.usual());
            input.setPlaceholder(messages.text(key.units().orElse(usual)));
            var title = messages.text(key.title());
            rows.getChildren()
                    .add(
                            row(
                                    title,
                                    title.equals(key.name()) ? key.summary() : key.name(),
                                    input.node()));
            if (key.name().equals(focused)) {
                FxThread.later(input.node()::requestFocus);
            }
        }
        if (adds) {
            var key = FormKey.plain(messages.text("devices.name"));
            rows.getChildren()
                    .add(
                            row(
                                    key.name(),
                                    "",
                                    new ValueInput(
                                                    "device-name",
                                                    key,
                                                    name.get(),
                                                    messages,
                                                    name::set)
                                            .node()));
        }
        rows.getChildren().add(further(messages));
        return rows;
    }

    private static Node row(String title, String note, Region input) {
        var small = Widgets.uncut(note, "field-note");
        Widgets.show(small, !note.isEmpty());
        var label = new VBox(1, Widgets.uncut(title, "field-title"), small);
        label.setAlignment(Pos.CENTER_LEFT);
        label.setMinWidth(220);
        label.setPrefWidth(220);
        Widgets.stretch(input);
        return Widgets.row(12, label, input);
    }

    private Node further(Messages messages) {
        var box = new ComboBox<>(FXCollections.observableArrayList(keys.get().further()));
        box.setId("device-further");
        box.setEditable(true);
        box.setAccessibleText(messages.text("devices.further"));
        Widgets.stretch(box);
        var add =
                Widgets.link(
                        "device-further-add",
                        messages.text("devices.further.add"),
                        () -> {
                            var key = box.getEditor().getText().strip();
                            draft.set(draft.get().with(key, draft.get().get(key)));
                            redraw(key, keys.get().volumes());
                        });
        add.disableProperty().bind(box.getEditor().textProperty().map(String::isBlank));
        return row(box.getAccessibleText(), "", Widgets.row(8, box, add));
    }

    private void set(FormKey key, String value) {
        draft.set(draft.get().with(key.name(), value));
        if (DeviceKeys.shapesForm(key.name()) && !key.choices().isEmpty()) {
            redraw(key.name(), List.of());
            readVolumes();
        }
    }

    private void redraw(String focus, List<StorageVolume> volumes) {
        focused = focus;
        keys.set(new DeviceKeys(draft.get(), volumes));
    }

    private void readVolumes() {
        var pool = draft.get().get("pool");
        if (draft.get().kind() != DeviceKind.VOLUME || pool.isEmpty()) {
            return;
        }
        var volumes = new PoolVolumes(context.server(), context.image());
        volumeNote.set(Note.neutral("devices.reading"));
        context.start(
                "list volumes",
                () -> volumes.custom(pool),
                found -> {
                    if (pool.equals(draft.get().get("pool"))) {
                        volumeNote.set(Note.NONE);
                        redraw("source", found);
                    }
                },
                failure -> volumeNote.set(new Note(Tone.CAUTION, ErrorTexts.of(failure))));
    }

    private Optional<Phrase> problem() {
        return draft.get().nameProblem(name.get()).filter(_ -> adds).or(draft.get()::problem);
    }

    @Override
    protected boolean isComplete() {
        return draft.get().isComplete() && problem().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(new Result(name.get(), draft.get()));
    }
}
