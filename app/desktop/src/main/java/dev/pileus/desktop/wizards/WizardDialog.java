package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.geometry.Dimension2D;
import javafx.scene.Node;
import javafx.util.Duration;

/// Shows a wizard as a modal dialog until its lifetime ends.
public final class WizardDialog {
    /// How long work may take before [#showWhenNeeded] shows the dialog.
    private static final Duration UNNOTICED = Duration.millis(300);

    private final Shell shell;
    private final WizardWorkflow<?> workflow;
    private final Lifetime lifetime;
    private final Optional<Content> content = Optional.of(new Frame());
    private boolean shown;

    /// Creates the dialog for a wizard without showing it.
    ///
    /// @param lifetime the lifetime of the dialog; its end also closes the workflow
    public WizardDialog(Shell shell, WizardWorkflow<?> workflow, Lifetime lifetime) {
        this.shell = shell;
        this.workflow = workflow;
        this.lifetime = lifetime;
        lifetime.atEnd(workflow::close);
    }

    /// Shows a wizard.
    ///
    /// @param owner closes the wizard when it ends
    /// @param workflow creates the workflow, given a callback that closes the wizard
    public static void open(
            Shell shell, Lifetime owner, Function<Runnable, WizardWorkflow<?>> workflow) {
        var lifetime = owner.child();
        new WizardDialog(shell, workflow.apply(lifetime::close), lifetime).show();
    }

    /// Shows the dialog, unless it was already shown or its lifetime has ended.
    public void show() {
        if (shown || lifetime.hasEnded()) {
            return;
        }
        shown = true;
        shell.dialog().set(content);
        shell.unfinished()
                .addBackground(
                        Phrase.of("plan.unfinished", workflow.title()),
                        () -> workflow.state().get().waiting().isPresent(),
                        lifetime);
        lifetime.atEnd(this::leaveWindow);
        lifetime.follow(shell.dialog(), this::endWhenReplaced);
    }

    /// Shows the dialog only if the work takes more than 300 ms or the user's input is needed.
    public void showWhenNeeded() {
        var timeout = new PauseTransition(UNNOTICED);
        timeout.setOnFinished(_ -> show());
        lifetime.atEnd(timeout::stop);
        timeout.play();
        lifetime.follow(
                workflow.state(),
                state -> {
                    if (state.waiting().isEmpty()) {
                        show();
                    }
                });
    }

    private final class Frame implements Content {
        @Override
        public Node open(Messages messages, Lifetime drawn) {
            return Screens.WIZARD_FRAME.open(
                    messages, new WizardController<>(workflow, messages, drawn, lifetime::close));
        }

        @Override
        public Optional<Node> stepsAtReview(Messages messages) {
            if (!workflow.isAtReview()) {
                return Optional.empty();
            }
            var bar = new StepsBar(workflow.steps(), messages);
            bar.show(workflow.reviewStep());
            return Optional.of(bar);
        }

        @Override
        public Optional<Dimension2D> size() {
            return WizardController.sizeOf(workflow);
        }

        @Override
        public void showFailure(Remark failure) {
            workflow.showFailure(failure);
        }

        @Override
        public boolean hasEnded() {
            return lifetime.hasEnded();
        }
    }

    private void leaveWindow() {
        if (shell.dialog().get().equals(content)) {
            shell.closeDialog();
        }
    }

    /// Ends the wizard when another dialog replaces it. A dialog that only covers it, such as the
    /// review of its plan, does not end it, since the user may go back.
    private void endWhenReplaced(Optional<Content> dialog) {
        var below =
                Stream.iterate(
                        dialog.flatMap(Content::covered),
                        Optional::isPresent,
                        each -> each.flatMap(Content::covered));
        if (below.anyMatch(content::equals)) {
            if (!dialog.orElseThrow().leavesCoveredRunning()) {
                workflow.stop();
            }
        } else if (!dialog.equals(content)) {
            lifetime.close();
        }
    }
}
