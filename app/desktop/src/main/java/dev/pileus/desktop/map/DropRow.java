package dev.pileus.desktop.map;

import javafx.scene.layout.Region;

/// The row below the map that holds the maintenance tray and, during a drag, the bin for removing a
/// member. It is one line while the tray is empty. During a drag it grows upwards over the map
/// instead of resizing it.
final class DropRow extends Region {
    private static final double LINE_HEIGHT = 28;
    private static final double HEIGHT = 88;
    private static final double LOW_HEIGHT = 68;

    /// The view height in pixels below which the row uses its reduced height.
    private static final double LOW_VIEW = 540;

    private static final double BIN_WIDTH = 300;
    private static final double BIN_SHARE = 0.4;
    private static final double GAP = 14;

    private final MaintenanceTray tray;
    private final RemovalBin bin;
    private boolean low;

    DropRow(MaintenanceTray tray, RemovalBin bin) {
        this.tray = tray;
        this.bin = bin;
        getChildren().addAll(tray, bin);
        setPrefSize(0, LINE_HEIGHT);
        setMinSize(0, USE_PREF_SIZE);
    }

    void fitInto(double viewHeight) {
        low = viewHeight < LOW_VIEW;
        fitToTray();
    }

    /// Takes the height that the tray's content needs.
    void fitToTray() {
        setPrefHeight(tray.isEmpty() ? LINE_HEIGHT : openHeight());
    }

    boolean isLow() {
        return low;
    }

    private double openHeight() {
        return low ? LOW_HEIGHT : HEIGHT;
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
        var height = Math.max(openHeight(), needed);
        tray.resizeRelocate(0, getHeight() - height, trayWidth, height);
        bin.resizeRelocate(trayWidth + GAP, getHeight() - height, binWidth, height);
    }
}
