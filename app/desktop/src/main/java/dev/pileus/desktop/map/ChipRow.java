package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// One line with a member's roles and groups. Those that do not fit whole are counted, as in `+2`.
final class ChipRow extends Region {
    private static final double GAP = 5;
    private static final String DEFAULT_GROUP = "default";

    private final List<Label> labels = new ArrayList<>();
    private final Label more = Widgets.label("", "chip-more");
    private List<Chip> chips = List.of();

    /// A role or a group.
    record Chip(String text, List<String> styles) {
        /// Returns a member's groups without `default`, which every new member has.
        static List<Chip> groups(CardContent card) {
            return card.groups().stream()
                    .filter(group -> !group.isEmpty() && !group.equals(DEFAULT_GROUP))
                    .map(group -> new Chip(group, List.of("chip", "group-chip")))
                    .toList();
        }
    }

    /// Sets the chips, of which only the first `most` are ever spelled out.
    void show(List<Chip> newChips, int most) {
        int spelled = Math.min(most, newChips.size());
        if (newChips.equals(chips) && spelled == labels.size()) {
            return;
        }
        chips = newChips;
        labels.clear();
        for (var chip : chips.subList(0, spelled)) {
            labels.add(Widgets.label(chip.text(), chip.styles().toArray(String[]::new)));
        }
        getChildren().setAll(labels);
        if (!chips.isEmpty()) {
            getChildren().add(more);
        }
    }

    /// Returns the width of the first chips together with the count of the others.
    double widthFor(int count) {
        double width = 0;
        for (var label : labels.subList(0, Math.min(count, labels.size()))) {
            width += Math.ceil(label.prefWidth(-1)) + GAP;
        }
        return count < chips.size() ? width + countWidth() : Math.max(0, width - GAP);
    }

    /// Reserves room for the count without measuring its text, which depends on the layout.
    private double countWidth() {
        return Math.ceil(more.getFont().getSize() * 0.85 * ("+" + chips.size()).length());
    }

    @Override
    protected double computePrefWidth(double height) {
        return widthFor(labels.size());
    }

    @Override
    protected double computePrefHeight(double width) {
        return chips.isEmpty() ? 0 : getChildren().getFirst().prefHeight(-1);
    }

    @Override
    protected void layoutChildren() {
        int fitting = labels.size();
        while (fitting > 0 && widthFor(fitting) > getWidth()) {
            fitting--;
        }
        double x = 0;
        for (int i = 0; i < labels.size(); i++) {
            labels.get(i).setVisible(i < fitting);
            if (i < fitting) {
                x += CardList.place(labels.get(i), x, getHeight() / 2, getWidth()) + GAP;
            }
        }
        more.setVisible(fitting < chips.size());
        if (more.isVisible()) {
            more.setText("+" + (chips.size() - fitting));
            CardList.place(more, x, getHeight() / 2, countWidth());
        }
    }
}
