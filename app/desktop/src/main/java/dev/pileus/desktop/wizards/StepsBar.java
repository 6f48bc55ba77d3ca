package dev.pileus.desktop.wizards;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// The numbered steps below a wizard's title: done, current, to come.
public final class StepsBar extends HBox {
    private final List<Phrase> names;
    private final Messages messages;

    public StepsBar(List<Phrase> names, Messages messages) {
        super(8);
        this.names = List.copyOf(names);
        this.messages = messages;
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("steps");
    }

    /// Marks the step with this title as current, and the steps before it as done.
    void show(Phrase step) {
        show(names.indexOf(step));
        setAccessibleText(messages.text(step));
    }

    /// Marks the step with this index as current. An index equal to the number of steps marks all
    /// as done.
    public void show(int current) {
        getChildren().clear();
        for (int index = 0; index < names.size(); index++) {
            if (index > 0) {
                getChildren().add(dash());
            }
            getChildren().add(step(index, current));
        }
    }

    private Node step(int index, int current) {
        boolean done = index < current;
        var mark = new StackPane(done ? Icons.of(MaterialDesignC.CHECK_BOLD) : number(index));
        mark.getStyleClass().add("step-mark");
        var name = Widgets.label(messages.text(names.get(index)), "step-name");
        var step = Widgets.row(8, mark, name);
        step.getStyleClass()
                .addAll("step", done ? "done" : index == current ? "current" : "to-come");
        return step;
    }

    private Node number(int index) {
        return new Label(messages.quantities().number(index + 1L));
    }

    private static Node dash() {
        return Widgets.styled(new Region(), "step-dash");
    }
}
