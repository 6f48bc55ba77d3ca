package dev.pileus.desktop.change;

import dev.pileus.desktop.theme.TextRuler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The widths of the plan table's columns and the height of its rows, in pixels. Names and short
/// texts get the width that they need; long texts share the rest and wrap.
record PlanColumns(List<Double> widths, double rowHeight) {
    /// Horizontal padding of a cell, with a small margin.
    private static final double PADDING = 22;

    private static final double ROW_PADDING = 8;
    private static final double LOWEST_ROW = 32;
    private static final double HIGHEST_ROW = 84;

    /// The number of a column's longest texts that are measured.
    private static final int MEASURED = 12;

    /// The content of one column.
    record Texts(String heading, List<String> cells, TextRuler.Style style) {
        Texts {
            cells =
                    cells.stream()
                            .distinct()
                            .sorted(Comparator.comparingInt(String::length).reversed())
                            .limit(MEASURED)
                            .toList();
        }

        private double width(TextRuler ruler) {
            return PADDING
                    + cells.stream()
                            .mapToDouble(cell -> ruler.width(cell, style))
                            .reduce(ruler.width(heading, TextRuler.Style.HEADING), Math::max);
        }
    }

    /// Divides a width among columns, of which the first holds the names.
    static PlanColumns of(List<Texts> columns, double room, TextRuler ruler) {
        var widths = share(columns.stream().map(one -> one.width(ruler)).toList(), room);
        double height = 0;
        for (int index = 0; index < columns.size(); index++) {
            var column = columns.get(index);
            for (var cell : column.cells()) {
                height =
                        Math.max(
                                height,
                                ruler.height(
                                        cell, column.style(), widths.get(index) - PADDING + 1));
            }
        }
        return new PlanColumns(widths, Math.clamp(height + ROW_PADDING, LOWEST_ROW, HIGHEST_ROW));
    }

    private static List<Double> share(List<Double> needed, double room) {
        var widths = new ArrayList<>(needed);
        widths.set(0, Math.min(needed.getFirst(), room / 2));
        double left = room - widths.getFirst();
        var narrowFirst =
                IntStream.range(1, needed.size())
                        .boxed()
                        .sorted(Comparator.comparing(needed::get))
                        .toList();
        int open = narrowFirst.size();
        for (int index : narrowFirst) {
            widths.set(index, Math.min(needed.get(index), left / open--));
            left -= widths.get(index);
        }
        double extra = left / widths.size();
        return widths.stream().map(width -> Math.floor(width + extra)).toList();
    }
}
