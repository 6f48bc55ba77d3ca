package dev.pileus.desktop.views;

import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.skin.TableViewSkin;
import javafx.scene.control.skin.VirtualFlow;

/// Scrolls a table without styling each reused row again. JavaFX applies CSS to all cells of a row
/// whose text has changed, which takes more than a third of a frame. A cell that changes a style
/// class with its item must apply that itself, and rows cannot be striped.
final class ScrollingSkin<T> extends TableViewSkin<T> {
    ScrollingSkin(TableView<T> table) {
        super(table);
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
        return !row.isEmpty() && !row.isSelected() && !row.isFocused();
    }
}
