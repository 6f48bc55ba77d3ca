package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// An instance on its member's card: state, name, rule, address and memory.
final class InstanceRow extends Pane {
    private static final PseudoClass BROKEN = PseudoClass.getPseudoClass("broken");
    private static final PseudoClass UP = PseudoClass.getPseudoClass("up");
    private static final double NAME_LEFT = 28;
    private static final double RULE_LEFT = 98;
    private static final double GAP = 8;

    private final CardTexts texts;
    private final Region dot = Widgets.styled(new Region(), "row-dot");
    private final Label name = Widgets.label("", "row-name");
    private final Label rule = Widgets.label("", "chip");
    private final Label note = Widgets.label("", "row-note");
    private final Label memory = Widgets.label("", "row-memory");
    private CardFacts.@Nullable Row shown;

    InstanceRow(CardTexts texts) {
        this.texts = texts;
        getStyleClass().add("instance-row");
        setAccessibleRole(AccessibleRole.BUTTON);
        getChildren().addAll(dot, name, rule, note, memory);
        // Creates the tooltip on first hover, since it is a window with its own scene.
        setOnMouseEntered(_ -> {
            var tooltip = Widgets.tooltip("");
            tooltip.textProperty().bind(accessibleTextProperty());
            Tooltip.install(this, tooltip);
            setOnMouseEntered(null);
        });
    }

    void show(CardFacts.Row row) {
        if (row.equals(shown)) {
            return;
        }
        shown = row;
        name.setText(row.dot().name());
        rule.setText(row.rule());
        rule.setVisible(!row.rule().isEmpty());
        rule.pseudoClassStateChanged(BROKEN, row.broken());
        note.setText(row.note());
        memory.setText(row.memory());
        // A long name of the target must not cut off the progress after it.
        note.setTextOverrun(
                row.role() == CardFacts.Role.LEAVES
                        ? OverrunStyle.CENTER_ELLIPSIS
                        : OverrunStyle.ELLIPSIS);
        style(this, row.role());
        style(dot, row.dot().tone());
        dot.pseudoClassStateChanged(UP, row.dot().isUp());
        getStyleClass().remove("instance-ring");
        if (row.ringed()) {
            getStyleClass().add("instance-ring");
        }
        var kept = row.broken() ? texts.messages().text("map.row.broken", row.rule()) : row.rule();
        setAccessibleText(
                Stream.of(texts.instance(row.dot()), kept, row.note(), row.memory())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" · ")));
        requestLayout();
    }

    /// Sets the pseudo-class named after a constant, and clears those of its siblings.
    private static <E extends Enum<E>> void style(Node node, E state) {
        for (var one : state.getDeclaringClass().getEnumConstants()) {
            var pseudo = PseudoClass.getPseudoClass(one.name().toLowerCase(Locale.ROOT));
            node.pseudoClassStateChanged(pseudo, one == state);
        }
    }

    @Override
    protected void layoutChildren() {
        double middle = getHeight() / 2;
        dot.resizeRelocate(9, middle - 5, 10, 10);
        double memoryLeft = Math.max(RULE_LEFT, getWidth() - GAP - memory.prefWidth(-1));
        CardList.place(memory, memoryLeft, middle, getWidth() - memoryLeft);
        double noteLeft =
                Math.min(memoryLeft, getWidth() - Math.clamp(getWidth() * 0.46, 156, 230));
        if (shown != null && shown.role() == CardFacts.Role.LEAVES && memory.getText().isEmpty()) {
            noteLeft =
                    Math.min(
                            noteLeft,
                            Math.max(RULE_LEFT, memoryLeft - 4 - Math.ceil(note.prefWidth(-1))));
        }
        CardList.place(note, noteLeft, middle, memoryLeft - noteLeft - 4);
        double room = noteLeft - GAP - NAME_LEFT;
        double ruleWidth = rule.isVisible() ? rule.prefWidth(-1) + GAP : 0;
        double nameEnd =
                NAME_LEFT
                        + CardList.place(
                                name, NAME_LEFT, middle, Math.max(room / 2, room - ruleWidth));
        double ruleLeft = Math.max(nameEnd + GAP, Math.min(RULE_LEFT, noteLeft - ruleWidth));
        CardList.place(rule, ruleLeft, middle, noteLeft - 4 - ruleLeft);
    }
}
