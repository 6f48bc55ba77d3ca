package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.ToneStyle;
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

/// An instance on its member's card: state, name, a rule or risk, and its address or what is wrong.
final class InstanceRow extends Pane {
    private static final PseudoClass BROKEN = PseudoClass.getPseudoClass("broken");
    private static final PseudoClass UP = PseudoClass.getPseudoClass("up");
    private static final double NAME_LEFT = 28;
    private static final double CHIP_LEFT = 98;
    private static final double GAP = 8;

    private final CardTexts texts;
    private final Region dot = Widgets.styled(new Region(), "row-dot");
    private final Label name = Widgets.label("", "row-name");
    private final Label chip = Widgets.label("", "chip");
    private final Label note = Widgets.label("", "row-note");
    private CardFacts.@Nullable Row shown;

    InstanceRow(CardTexts texts) {
        this.texts = texts;
        getStyleClass().add("instance-row");
        setAccessibleRole(AccessibleRole.BUTTON);
        getChildren().addAll(dot, name, chip, note);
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
        name.setText(row.dot().key().title());
        chip.setText(row.tag().text());
        chip.setVisible(!row.tag().text().isEmpty());
        chip.pseudoClassStateChanged(BROKEN, row.tag().warns());
        note.setText(row.note());
        ToneStyle.paint(note, row.tone());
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
        setAccessibleText(
                Stream.of(texts.instance(row.dot()), row.tag().spoken(), row.note())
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
        double right = getWidth() - GAP;
        double least = Math.min(NAME_LEFT + name.prefWidth(-1) + GAP, CHIP_LEFT);
        double noteLeft = Math.max(least, right - Math.ceil(note.prefWidth(-1)));
        CardList.place(note, noteLeft, middle, right - noteLeft);
        double room = noteLeft - GAP - NAME_LEFT;
        double chipWidth = chip.isVisible() ? chip.prefWidth(-1) + GAP : 0;
        double nameEnd =
                NAME_LEFT
                        + CardList.place(
                                name, NAME_LEFT, middle, Math.max(room / 2, room - chipWidth));
        double chipLeft = Math.max(nameEnd + GAP, Math.min(CHIP_LEFT, noteLeft - chipWidth));
        CardList.place(chip, chipLeft, middle, noteLeft - 4 - chipLeft);
    }
}
