package dev.pileus.desktop.change;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The folded end of the plan dialog: the members' counts, the notes and the stock commands.
final class PlanDetails {

    /// The maximum number of commands shown; all are copied.
    private static final int MOST_COMMANDS = 50;

    private PlanDetails() {}

    static List<Node> of(PlanSheet sheet, List<Remark> notes, Messages messages) {
        var nodes = new ArrayList<Node>();
        if (!sheet.after().isEmpty()) {
            nodes.add(Widgets.uncut(sheet.after(), "quiet-text"));
        }
        nodes.addAll(RemarkBox.byTone(notes, messages));
        if (!sheet.commands().isEmpty()) {
            nodes.add(commands(sheet, messages));
        }
        return nodes;
    }

    private static Node commands(PlanSheet sheet, Messages messages) {
        var all = sheet.commands();
        var first = Phrase.firstOf(all.lines().toList(), MOST_COMMANDS, "\n");
        var commands = Widgets.uncut(messages.text(first), "mono");
        commands.setId("plan-commands");
        var copy = Widgets.styled(new Button(messages.text("plan.copy")), "link");
        copy.setId("copy");
        copy.setMinWidth(Region.USE_PREF_SIZE);
        copy.setOnAction(_ -> {
            Widgets.copyToClipboard(all);
            copy.setText(messages.text("plan.copied"));
        });
        var box = Widgets.styled(Widgets.row(8, commands, Widgets.gap(), copy), "command-box");
        return new VBox(6, Widgets.uncut(messages.text(sheet.commandsHead()), "field-title"), box);
    }
}
