package dev.pileus.model.instances.spice;

import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/// The guest's picture. Changes accumulate in one rectangle, so a slow window skips frames and
/// queues none. Thread-safe.
public final class Framebuffer {
    private static final int OPAQUE = 0xff000000;

    private PixelArea bounds = PixelArea.EMPTY;
    private PixelArea changed = PixelArea.EMPTY;
    private int[] pixels = new int[0];

    /// Copies from the picture while it is locked.
    @FunctionalInterface
    public interface Painter {
        /// Receives the picture, whose bounds are empty while the guest has none.
        ///
        /// @param pixels opaque ARGB, row by row from the top; valid only during this call
        /// @param changed what has changed since the last call; may be empty
        void paint(PixelArea bounds, int[] pixels, PixelArea changed);
    }

    Framebuffer() {}

    public synchronized void paint(Painter painter) {
        painter.paint(bounds, pixels, changed);
        changed = PixelArea.EMPTY;
    }

    synchronized PixelArea bounds() {
        return bounds;
    }

    /// Replaces the picture with a black one.
    synchronized void reset(int width, int height) {
        pixels = new int[width * height];
        Arrays.fill(pixels, OPAQUE);
        bounds = PixelArea.ofSize(width, height);
        changed = bounds;
    }

    /// Overwrites an area within the bounds.
    ///
    /// @param rowStart maps a row of the picture to the index of its first new pixel in `source`
    synchronized void put(PixelArea area, IntBuffer source, IntUnaryOperator rowStart) {
        for (int y = area.top(); y < area.bottom(); y++) {
            int from = rowStart.applyAsInt(y);
            int to = y * bounds.width() + area.left();
            for (int x = 0; x < area.width(); x++) {
                pixels[to + x] = source.get(from + x) | OPAQUE;
            }
        }
        changed = changed.including(area);
    }
}
