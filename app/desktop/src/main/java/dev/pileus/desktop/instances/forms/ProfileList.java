package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.VBox;

/// Edits which profiles an instance has, and their order.
record ProfileList(FormEditor editor) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var rows = new VBox();
        var add = new MenuButton(messages.text("forms.profiles.add"));
        add.setId("form-profile-add");
        lifetime.follow(
                editor.form().map(ConfigForm::profiles),
                names ->
                        rows.getChildren()
                                .setAll(
                                        IntStream.range(0, names.size())
                                                .mapToObj(index ->
                                                        row(names.get(index), index, messages))
                                                .toList()));
        lifetime.follow(
                editor.form()
                        .map(form ->
                                form.availableProfiles().stream()
                                        .filter(name -> !form.profiles().contains(name))
                                        .toList()),
                unused -> {
                    add.getItems().setAll(unused.stream().map(this::item).toList());
                    add.setDisable(unused.isEmpty());
                });
        var list =
                new VBox(
                        10,
                        Widgets.uncut(messages.text("forms.profiles.hint"), "form-note"),
                        rows,
                        add);
        lifetime.follow(editor.form(), _ -> list.setDisable(editor.refusal().isPresent()));
        return list;
    }

    private Node row(String name, int index, Messages messages) {
        var up =
                Widgets.link(
                        "form-profile-up-" + name,
                        messages.text("forms.profiles.up"),
                        () -> change(names -> Collections.swap(names, index, index - 1)));
        up.setVisible(index > 0);
        var remove =
                Widgets.link(
                        "form-profile-remove-" + name,
                        messages.text("forms.profiles.remove"),
                        () -> change(names -> names.remove(name)));
        return Widgets.styled(
                Widgets.row(
                        16,
                        Widgets.label(String.valueOf(index + 1), "form-note"),
                        Widgets.uncut(name, "form-name"),
                        Widgets.gap(),
                        up,
                        remove),
                "form-row",
                "form-ruled");
    }

    private MenuItem item(String name) {
        return Widgets.item(
                "form-profile-add-" + name, name, () -> change(names -> names.add(name)));
    }

    private void change(Consumer<List<String>> edit) {
        var names = new ArrayList<>(editor.form().getValue().profiles());
        edit.accept(names);
        editor.edit(draft -> draft.withProfiles(names));
    }
}
