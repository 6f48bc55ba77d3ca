package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import javafx.scene.layout.Region;

/// The row below the map that holds the maintenance tray and, during a drag, the bin for removing a
/// member. Its height does not depend on their texts: a long drop preview grows upwards over the
/// map instead of resizing it.
final class DropRow extends Region {
    private static final double HEIGHT = 88;
    private static final double LOW_HEIGHT = 68;

    /// The view height in pixels below which the row uses its reduced height.
    private static final double LOW_VIEW = 540;

    private static final double BIN_WIDTH = 300;
    private static final double BIN_SHARE = 0.4;
    private static final double GAP = 14;

    private final MaintenanceTray tray;
    private final RemovalBin bin;

    DropRow(MaintenanceTray tray, RemovalBin bin) {
        this.tray = tray;
        this.bin = bin;
        getChildren().addAll(tray, bin);
        setPrefSize(0, HEIGHT);
        setMinSize(0, USE_PREF_SIZE);
    }

    void fitInto(double viewHeight) {
        setPrefHeight(viewHeight < LOW_VIEW ? LOW_HEIGHT : HEIGHT);
    }

    /// Hides or shows the row; while it is hidden, the map takes its space.
    void fold(boolean folded) {
        Widgets.show(this, !folded);
    }

    boolean isLow() {
        return getPrefHeight() < HEIGHT;
    }

    @Override
    protected void layoutChildren() {
        if (!bin.isVisible()) {
            tray.resizeRelocate(0, 0, getWidth(), getHeight());
            return;
        }
        var binWidth = Math.floor(Math.min(BIN_WIDTH, getWidth() * BIN_SHARE));
        var trayWidth = getWidth() - binWidth - GAP;
        var needed = Math.ceil(Math.max(tray.prefHeight(trayWidth), bin.prefHeight(binWidth)));
        var height = Math.max(getHeight(), needed);
        tray.resizeRelocate(0, getHeight() - height, trayWidth, height);
        bin.resizeRelocate(trayWidth + GAP, getHeight() - height, binWidth, height);
    }
}
