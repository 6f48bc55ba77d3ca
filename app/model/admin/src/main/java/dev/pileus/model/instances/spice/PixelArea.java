package dev.pileus.model.instances.spice;

/// A rectangle of pixels; `right` and `bottom` are exclusive. The order is that of SPICE.
public record PixelArea(int top, int left, int bottom, int right) {
    static final PixelArea EMPTY = ofSize(0, 0);

    static PixelArea ofSize(int width, int height) {
        return new PixelArea(0, 0, height, width);
    }

    static PixelArea read(SpiceBody body) throws SpiceException {
        return new PixelArea(body.i32(), body.i32(), body.i32(), body.i32());
    }

    public int width() {
        return right - left;
    }

    public int height() {
        return bottom - top;
    }

    public boolean isEmpty() {
        return right <= left || bottom <= top;
    }

    /// Returns whether another area has pixels, all of them within this one.
    boolean contains(PixelArea other) {
        return !other.isEmpty() && intersection(other).equals(other);
    }

    PixelArea intersection(PixelArea other) {
        return new PixelArea(
                Math.max(top, other.top),
                Math.max(left, other.left),
                Math.min(bottom, other.bottom),
                Math.min(right, other.right));
    }

    /// Returns the smallest area that includes this one and another, which must not be empty.
    PixelArea including(PixelArea other) {
        return isEmpty()
                ? other
                : new PixelArea(
                        Math.min(top, other.top),
                        Math.min(left, other.left),
                        Math.max(bottom, other.bottom),
                        Math.max(right, other.right));
    }
}
