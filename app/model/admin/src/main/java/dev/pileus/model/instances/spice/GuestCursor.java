package dev.pileus.model.instances.spice;

import java.nio.IntBuffer;
import java.util.Optional;

/// The mouse cursor that the guest shows above its picture.
///
/// @param shape empty if the guest has set none, or one in a format that only a QXL card uses
/// @param x the column of the hot spot; current only while the pointer is relative
public record GuestCursor(Optional<Shape> shape, boolean visible, int x, int y) {
    public static final GuestCursor UNSET = new GuestCursor(Optional.empty(), true, 0, 0);

    /// The picture of a cursor.
    ///
    /// @param pixels premultiplied ARGB, row by row from the top
    public record Shape(int width, int height, int hotX, int hotY, IntBuffer pixels) {
        @Override
        public IntBuffer pixels() {
            return pixels.asReadOnlyBuffer();
        }
    }
}
