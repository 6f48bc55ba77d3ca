package dev.pileus.desktop.rolling;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.model.rolling.report.ManualStep;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// Shows what the user can do about a paused rolling run: the commands to run by hand, and buttons
/// such as Retry and Skip.
final class HoldPane {
    private static final int MOST_COMMANDS = 5;

    private final RunDecisions decisions;
    private final Messages messages;
    private final RollingNodes.Slot slot = new RollingNodes.Slot(12);
    private Optional<Hold> shown = Optional.empty();

    HoldPane(RunDecisions decisions, Messages messages) {
        this.decisions = decisions;
        this.messages = messages;
        slot.setId("rolling-hold");
    }

    Node node() {
        return slot;
    }

    /// Shows the run's current pause, and returns whether a pause has begun, has ended, or asks a
    /// different question.
    boolean show(RunState run) {
        var hold = run.hold().filter(_ -> run.status() == RunState.Status.PAUSED);
        // Keeps the buttons, and with them the focus, if only the wording of the question has
        // changed.
        var before = shown;
        boolean same =
                hold.filter(now ->
                                before.filter(now::asksTheSame)
                                        .filter(old -> old.commands().equals(now.commands()))
                                        .isPresent())
                        .isPresent();
        shown = same ? before : hold;
        slot.show(shown, () -> hold.map(this::draw).orElse(List.of()));
        return !shown.equals(before);
    }

    private List<Node> draw(Hold hold) {
        var nodes = new ArrayList<Node>();
        var steps = ManualStep.of(hold);
        steps.stream().limit(MOST_COMMANDS).map(this::command).forEach(nodes::add);
        if (steps.size() > MOST_COMMANDS) {
            nodes.add(
                    CopyBox.button(
                            messages,
                            Phrase.of("rolling.manual.copyAll", hold.commands().size()),
                            ManualStep.script(steps)));
        }
        var buttons = new FlowPane(10, 8);
        for (var choice : hold.choices()) {
            var button =
                    Widgets.button(
                            "rolling-" + RunWords.word(choice),
                            messages.text(RunWords.choice(hold, choice)),
                            () -> decisions.choose(hold, choice));
            boolean harmless = choice != Hold.Choice.RETRY && choice != Hold.Choice.SKIP;
            if (harmless && buttons.getChildren().isEmpty()) {
                button.getStyleClass().add("accent");
            }
            buttons.getChildren().add(button);
        }
        buttons.getChildren()
                .add(
                        Widgets.link(
                                "rolling-amend",
                                messages.text("rolling.amend"),
                                () -> decisions.session().run.get().ifPresent(decisions::amend)));
        nodes.add(buttons);
        return nodes;
    }

    private Node command(ManualStep step) {
        return new VBox(
                4,
                Widgets.paragraph(messages.text(step.title()), "field-title"),
                CopyBox.of(messages, step.command()));
    }
}
