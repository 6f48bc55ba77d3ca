package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.BriefingPane;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.rolling.RollingWorkflow.Page;
import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.TextRuler;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.rolling.report.PlanOutline;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the last page of the rolling maintenance wizard: obstacles, effects and checks, with the
/// order of the members beside them.
record ChecksPage(Page.Checks page, Messages messages, Lifetime lifetime) {
    private static final double ROW = 30;
    private static final double MOST_HEIGHT = 12 * ROW;

    /// The width in pixels that a line of the order has for its text, beside number and role.
    private static final double TEXT_WIDTH = 175;

    Node checks(ObservableBooleanValue unfolded, BooleanProperty acknowledged, Runnable again) {
        var plan = page.plan();
        var content = new VBox(10);
        var nodes = content.getChildren();
        var effects = new VBox();
        new BriefingPane(effects, messages, unfolded, _ -> List.of()).show(page.briefing());
        nodes.add(effects);
        nodes.add(
                Widgets.row(
                        0,
                        RollingNodes.heading(messages, Phrase.of("rolling.stage.checks")),
                        Widgets.gap(),
                        Widgets.link(
                                "rolling-check-again",
                                messages.text("rolling.checkAgain"),
                                again)));
        nodes.addAll(GateList.of(messages, gates()));
        var notes =
                page.briefing().notes().stream()
                        .collect(Collectors.partitioningBy(note -> note.tone() == Tone.NEUTRAL));
        nodes.addAll(RemarkBox.byTone(notes.getOrDefault(false, List.of()), messages));
        notes.getOrDefault(true, List.of())
                .forEach(note ->
                        nodes.add(Widgets.paragraph(messages.text(note.sentences()), "faint")));
        plan.acknowledgement()
                .filter(_ -> plan.canStart())
                .ifPresent(statement -> {
                    var box = new CheckBox(messages.text(statement));
                    box.setId("rolling-acknowledge");
                    box.setWrapText(true);
                    box.setMinHeight(Region.USE_PREF_SIZE);
                    lifetime.bind(box.selectedProperty(), acknowledged);
                    nodes.add(box);
                });
        return RollingNodes.styled(content);
    }

    private List<Gate> gates() {
        var gates = new ArrayList<>(page.plan().checks());
        int reached = PlanOutline.reachedHosts(page.plan());
        if (page.plan().canStart() && page.unreached().isEmpty() && reached > 0) {
            gates.add(
                    new Gate(
                            Gate.Kind.COMMAND,
                            Gate.State.PASSED,
                            Phrase.of("rolling.hosts.reached", reached)));
        }
        return gates;
    }

    Node order() {
        var items = PlanOutline.of(page.plan());
        var list = new ListView<PlanOutline.Item>();
        list.setId("rolling-order");
        list.setAccessibleText(messages.text("rolling.order"));
        list.getStyleClass().addAll("run-list", "boxed");
        list.getItems().setAll(items);
        list.setFixedCellSize(rowHeight(items));
        list.setPrefHeight(Math.min(MOST_HEIGHT, items.size() * list.getFixedCellSize()) + 12);
        list.setCellFactory(_ -> new Line());
        var content =
                new VBox(8, Widgets.label(messages.text("rolling.order"), "field-title"), list);
        if (!page.plan().turns().isEmpty()) {
            content.getChildren()
                    .add(Widgets.paragraph(messages.text("rolling.order.note"), "field-note"));
        }
        return RollingNodes.styled(content);
    }

    /// Returns the height that the longest line needs when it is wrapped.
    private double rowHeight(List<PlanOutline.Item> items) {
        var longest =
                items.stream()
                        .map(item -> messages.text(item.text()))
                        .max(Comparator.comparingInt(String::length))
                        .orElse("");
        return Math.max(
                ROW,
                new TextRuler(messages.language())
                                .height(longest, TextRuler.Style.PLAIN, TEXT_WIDTH)
                        + 10);
    }

    private final class Line extends LineCell<PlanOutline.Item> {
        private final Label number = Widgets.label("", "faint");
        private final Label text = Widgets.wrapped("", "gate");
        private final Label remark = Widgets.label("", "faint");
        private final HBox line = Widgets.row(8, number, text, Widgets.gap(), remark);

        Line() {
            number.setMinWidth(USE_PREF_SIZE);
            remark.setMinWidth(USE_PREF_SIZE);
            var tip = new Tooltip();
            tip.textProperty().bind(text.textProperty());
            text.setTooltip(tip);
        }

        @Override
        protected Node draw(PlanOutline.Item item) {
            number.setText(String.valueOf(item.number()));
            text.setText(messages.text(item.text()));
            remark.setText(messages.text(item.remark()));
            setAccessibleText(text.getText() + " " + remark.getText());
            return line;
        }
    }
}
