package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.instances.forms.FormDraft;
import dev.pileus.model.text.Messages;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.layout.Region;

/// The bar below a form: what has changed, what prevents saving, and the buttons.
record FormBar(FormEditor editor) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var status = Widgets.uncut("", "form-status");
        status.setId("form-status");
        Widgets.stretch(status);
        var retry = Widgets.link("form-retry", messages.text("forms.retry"), editor::read);
        var mine =
                Widgets.link(
                        "form-mine",
                        messages.text("forms.conflict.mine"),
                        () -> editor.edit(FormDraft::overwriting));
        var theirs =
                Widgets.link(
                        "form-theirs",
                        messages.text("forms.conflict.theirs"),
                        () -> editor.edit(draft -> draft.without(draft.conflicts())));
        var discard =
                Widgets.button("form-discard", messages.text("forms.discard"), editor::discard);
        var save =
                Widgets.styled(
                        Widgets.button("form-save", messages.text("forms.save"), editor::review),
                        "accent");
        discard.setMinWidth(Region.USE_PREF_SIZE);
        save.setMinWidth(Region.USE_PREF_SIZE);
        lifetime.follow(
                editor.form(),
                form -> {
                    var fault = editor.obstacle().or(editor::unread);
                    status.setText(
                            messages.text(fault.or(editor::refusal).orElseGet(form::summary)));
                    status.pseudoClassStateChanged(
                            PseudoClass.getPseudoClass("danger"), fault.isPresent());
                    boolean conflicts = !form.draft().conflicts().isEmpty();
                    Widgets.show(mine, conflicts);
                    Widgets.show(theirs, conflicts);
                    Widgets.show(retry, editor.unread().isPresent());
                    discard.setDisable(!editor.isChanged());
                    save.setDisable(!editor.canSave());
                });
        return Widgets.styled(
                Widgets.row(8, status, retry, mine, theirs, discard, save), "form-bar");
    }
}
