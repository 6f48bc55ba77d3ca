package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.InstanceKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// The figures and the instance rows of a member's card. Covers the whole card, behind its heading.
final class CardList extends Pane {
    static final double INSET = 16;

    private final CardTexts texts;
    private final Gauge processor;
    private final Gauge memory;
    private final Region divider = Widgets.styled(new Region(), "card-divider");
    private final Label footnote = Widgets.label("", "row-note", "row-more");
    private final List<InstanceRow> rows = new ArrayList<>();
    private CardFacts.@Nullable Sheet sheet;
    private RowMeasures listing = RowMeasures.NONE;

    CardList(CardTexts texts) {
        this.texts = texts;
        processor = new Gauge(texts.processor());
        memory = new Gauge(texts.messages().text("map.memory.long"));
        getChildren().addAll(processor, memory, divider, footnote);
    }

    /// Updates the figures and rows that have changed.
    ///
    /// @param withFigures false if the member's condition takes their place
    void show(CardFacts.Sheet newSheet, RowMeasures newListing, boolean withFigures) {
        processor.setVisible(withFigures);
        memory.setVisible(withFigures);
        if (newSheet.equals(sheet) && newListing.equals(listing)) {
            return;
        }
        sheet = newSheet;
        listing = newListing;
        processor.show(sheet.processor());
        memory.show(sheet.memory());
        memory.explain(sheet.memoryNote());
        footnote.setText(sheet.footnote());
        while (rows.size() > sheet.rows().size()) {
            getChildren().remove(rows.removeLast());
        }
        for (int i = 0; i < sheet.rows().size(); i++) {
            if (i == rows.size()) {
                rows.add(new InstanceRow(texts));
                getChildren().add(rows.getLast());
            }
            rows.get(i).show(sheet.rows().get(i));
        }
        requestLayout();
    }

    /// Returns the instance whose row is at a point of the scene; none for a proposed arrival.
    Optional<InstanceDot> at(Point2D scene) {
        double row = (sceneToLocal(scene).getY() - firstRow()) / listing.pitch();
        return sheet != null && row >= 0 && row < sheet.rows().size()
                ? Optional.of(sheet.rows().get((int) row))
                        .filter(one -> one.role() != CardFacts.Role.ARRIVES)
                        .map(CardFacts.Row::dot)
                : Optional.empty();
    }

    Stream<InstanceKey> instances() {
        return sheet == null ? Stream.empty() : sheet.rows().stream().map(row -> row.dot().key());
    }

    private double firstRow() {
        return listing.head() + listing.padding();
    }

    @Override
    protected void layoutChildren() {
        double inner = getWidth() - 2 * INSET;
        double line = listing.tight() ? 24 : 36;
        double top = listing.head() - 2 * line - (listing.tight() ? 4 : 6);
        processor.resizeRelocate(INSET, top, inner, line);
        memory.resizeRelocate(INSET, top + line, inner, line);
        divider.resizeRelocate(1, listing.head(), getWidth() - 2, 1);
        double gap = listing.tight() ? 1 : 2;
        double y = firstRow();
        for (var row : rows) {
            row.resizeRelocate(INSET / 2, y + gap, getWidth() - INSET, listing.pitch() - 2 * gap);
            y += listing.pitch();
        }
        place(footnote, rows.isEmpty() ? INSET : INSET + 20, y + listing.pitch() / 2, inner);
    }

    /// Places a part at its preferred size, centred on a line, and returns its width.
    static double place(Region part, double x, double middle, double mostWidth) {
        double width = Math.max(0, Math.min(Math.ceil(part.prefWidth(-1)), Math.ceil(mostWidth)));
        double height = part.prefHeight(-1);
        part.resizeRelocate(x, Math.rint(middle - height / 2), width, height);
        return width;
    }
}
