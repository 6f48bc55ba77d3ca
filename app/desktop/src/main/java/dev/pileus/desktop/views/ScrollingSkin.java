package dev.pileus.desktop.views;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.model.text.Tone;
import javafx.scene.Node;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.TableViewSkin;
import javafx.scene.control.skin.VirtualFlow;

/// Scrolls a table without styling each reused row again. JavaFX applies CSS to all cells of a row
/// whose text has changed, which takes more than a third of a frame. So a cell keeps its graphic
/// and colours it with [#paint], and rows cannot be striped.
final class ScrollingSkin<T> extends TableViewSkin<T> {
    ScrollingSkin(TableView<T> table) {
        super(table);
    }

    /// Applies a tone to a cell's graphic at once, since rows are reused after the frame's CSS
    /// pass.
    static void paint(Node graphic, Tone tone) {
        if (!graphic.getStyleClass().contains(tone.styleClass())) {
            ToneStyle.paint(graphic, tone);
            graphic.applyCss();
        }
    }

    @Override
    protected VirtualFlow<TableRow<T>> createVirtualFlow() {
        return new VirtualFlow<>() {
            @Override
            protected void setCellIndex(TableRow<T> row, int index) {
                if (row.getSkin() == null || row.getScene() == null || !isPlain(row)) {
                    super.setCellIndex(row, index);
                    return;
                }
                row.updateIndex(index);
                if (!isPlain(row)) {
                    row.applyCss();
                }
            }
        };
    }

    private static boolean isPlain(TableRow<?> row) {
        return !row.isSelected() && !row.isFocused();
    }
}
