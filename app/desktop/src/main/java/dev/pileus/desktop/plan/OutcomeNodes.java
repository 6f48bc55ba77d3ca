package dev.pileus.desktop.plan;

import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.internal.steps.RunResult;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Draws the outcome of a plan: its remarks as boxes, and what was read back as a marked list.
final class OutcomeNodes {
    /// The maximum number of failure messages; the table still has a row for every step.
    private static final int MOST_BOXES = 50;

    private static final int MOST_FINDINGS = 6;

    private OutcomeNodes() {}

    static List<Node> of(RunResult result, Messages messages) {
        var outcome = result.outcome();
        var remarks = outcome.remarks();
        var report = result.report();
        var boxed = remarks;
        var marked = new ArrayList<Remark>();
        if (report.isPresent() && outcome.isDone()) {
            boxed = remarks.subList(0, remarks.size() - 1);
            marked.add(remarks.getLast());
        } else if (report.isPresent()) {
            var verdict = remarks.getFirst();
            boxed =
                    List.of(
                            new Remark(
                                    verdict.tone(),
                                    verdict.headline(),
                                    Phrase.of("readback.sent")));
            marked.add(report.get().problems().getFirst().remark());
            marked.addAll(remarks.subList(1, remarks.size()));
        }
        var nodes = new ArrayList<Node>();
        boxed.stream().limit(MOST_BOXES).forEach(one -> nodes.add(RemarkBox.of(one, messages)));
        marked.stream().limit(MOST_FINDINGS).forEach(one -> nodes.add(row(one, messages)));
        int omitted = boxed.size() + marked.size() - nodes.size();
        if (omitted > 0) {
            nodes.add(new Label(messages.text(Phrase.more(omitted))));
        }
        return nodes;
    }

    private static Node row(Remark remark, Messages messages) {
        var texts = new VBox(2, Widgets.uncut(messages.text(remark.headline()), "headline"));
        var detail = messages.text(remark.detail());
        if (!detail.isEmpty()) {
            texts.getChildren().add(Widgets.uncut(detail, "quiet-text"));
        }
        var sign = remark.tone() == Tone.OK ? "✓" : "!";
        var mark = Widgets.label(sign, "finding-mark", remark.tone().styleClass());
        return Widgets.styled(new HBox(10, mark, texts), "finding");
    }
}
