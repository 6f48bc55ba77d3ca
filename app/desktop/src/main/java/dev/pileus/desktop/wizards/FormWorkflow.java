package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;

/// A single-page wizard whose button submits the form directly.
public abstract class FormWorkflow extends WizardWorkflow<FormWorkflow.Page> {
    private final Phrase title;
    private final Phrase button;

    /// The wizard's only page.
    public enum Page {
        FORM
    }

    protected FormWorkflow(Tasks tasks, Phrase title, Phrase button) {
        super(tasks, Page.FORM);
        this.title = title;
        this.button = button;
    }

    protected abstract void fill(Form form);

    /// Fills the side panel, e.g. with the equivalent command line.
    ///
    /// @return false if there is no side panel
    protected boolean fillBeside(Form form) {
        return false;
    }

    /// Returns whether the form's input is complete and valid, so that [#finish] can be called.
    protected abstract boolean isComplete();

    protected abstract void finish();

    @Override
    public final Phrase title() {
        return title;
    }

    @Override
    protected final List<Phrase> steps() {
        return List.of(title);
    }

    @Override
    protected final Phrase step(Page page) {
        return title;
    }

    @Override
    protected final Node open(Page page, Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        fill(form);
        return form.node();
    }

    @Override
    protected final Optional<Node> openBeside(Page page, Messages messages, Lifetime shown) {
        var form = new Form(messages, shown);
        return fillBeside(form) ? Optional.of(form.node()) : Optional.empty();
    }

    @Override
    protected final Optional<Phrase> nextTitle(Page page) {
        return Optional.of(button);
    }

    @Override
    protected final boolean isComplete(Page page) {
        return isComplete();
    }

    @Override
    protected final void advance(Page page) {
        finish();
    }
}
