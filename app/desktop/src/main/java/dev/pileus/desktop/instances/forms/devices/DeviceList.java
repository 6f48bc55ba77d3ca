package dev.pileus.desktop.instances.forms.devices;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.instances.forms.FormColumns;
import dev.pileus.desktop.instances.forms.FormEditor;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.KeyEffect;
import dev.pileus.model.instances.forms.devices.DeviceDraft;
import dev.pileus.model.instances.forms.devices.DeviceKind;
import dev.pileus.model.instances.forms.devices.DeviceRow;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// Lists the devices of a draft with their origin and actions.
///
/// @param ask opens the dialog of a device, whose name is empty if it is new
record DeviceList(
        FormEditor editor, Messages messages, BiConsumer<Optional<String>, DeviceDraft> ask) {
    private record Shown(List<DeviceRow> rows, boolean editable, KeyEffect effect) {}

    Node open(Lifetime lifetime) {
        var list = new VBox();
        list.setId("devices");
        lifetime.follow(
                editor.form()
                        .map(form ->
                                new Shown(
                                        DeviceRow.of(form),
                                        editor.isEditable(),
                                        form.deviceEffect(true))),
                shown -> {
                    list.getChildren().setAll(head(shown.editable()));
                    shown.rows()
                            .forEach(device ->
                                    list.getChildren().add(row(device, shown.editable())));
                });
        return list;
    }

    private ConfigForm form() {
        return editor.form().getValue();
    }

    private Node head(boolean editable) {
        var add = new MenuButton(messages.text("devices.add"));
        add.setId("device-add");
        add.setDisable(!editable);
        for (var kind : DeviceDraft.addable(form())) {
            add.getItems()
                    .add(
                            Widgets.item(
                                    "device-add-" + kind.id(),
                                    messages.text(kind.title()),
                                    () ->
                                            ask.accept(
                                                    Optional.empty(),
                                                    DeviceDraft.fresh(form(), kind))));
        }
        return Widgets.styled(
                Widgets.row(
                        8,
                        Widgets.label(messages.text("devices.head"), "form-head"),
                        Widgets.gap(),
                        add),
                "form-row",
                "form-ruled");
    }

    private Node row(DeviceRow device, boolean editable) {
        var pending = device.isRemoved() ? "devices.pending.removal" : "devices.pending.change";
        var actions = new FlowPane(12, 2);
        actions.setAlignment(Pos.CENTER_RIGHT);
        if (editable) {
            actions.getChildren().setAll(actions(device));
        }
        return Widgets.styled(
                FormColumns.row(
                        Widgets.uncut(device.name(), "form-name"),
                        Widgets.uncut(messages.text(DeviceRow.summary(device.options()))),
                        Widgets.uncut(messages.text(device.origin(form().subject())), "form-note"),
                        Widgets.uncut(
                                (device.isChanged() ? messages.text(pending) + " · " : "")
                                        + messages.text(device.effect(form()).text()),
                                "form-note"),
                        actions),
                "form-ruled");
    }

    private List<Node> actions(DeviceRow device) {
        var links = new ArrayList<Node>();
        if (!device.isRemoved()) {
            var word = device.own().isEmpty() ? "override" : "edit";
            links.add(
                    link(
                            device.isRoot() ? "resize" : word,
                            device,
                            () ->
                                    ask.accept(
                                            Optional.of(device.name()),
                                            new DeviceDraft(
                                                    form(),
                                                    DeviceKind.of(device.options()),
                                                    device.options()))));
        }
        if (device.isChanged()) {
            links.add(link("revert", device, () -> set(device, device.stored())));
        } else if (device.isRemovableFrom(form().subject())) {
            links.add(
                    link(
                            device.inherited().isPresent() ? "inherit" : "remove",
                            device,
                            () -> set(device, Map.of())));
        }
        return links;
    }

    private void set(DeviceRow device, Map<String, String> options) {
        editor.edit(draft -> draft.with(DeviceRow.field(device.name()), options));
    }

    private Node link(String word, DeviceRow device, Runnable action) {
        var link =
                Widgets.link(
                        "device-" + word + "-" + device.name(),
                        messages.text("devices.do." + word),
                        action);
        link.setAccessibleText(link.getText() + " " + device.name());
        return link;
    }
}
