package dev.pileus.model.instances.spice;

import java.util.Optional;

/// The cursor channel: follows the shape, position and visibility of the guest's cursor.
final class CursorReceiver implements SpiceChannel.Receiver {
    static final int CHANNEL = 4;

    private static final int INIT = 101;
    private static final int RESET = 102;
    private static final int SET = 103;
    private static final int MOVE = 104;
    private static final int HIDE = 105;
    private static final int TRAIL = 106;
    private static final int INVALIDATE_ONE = 107;
    private static final int INVALIDATE_ALL = 108;

    private static final int NO_SHAPE = 1;
    private static final int FROM_CACHE = 4;
    private static final int FORMAT_ALPHA = 0;
    private static final int MAX_SIDE = 512;

    private final Runnable changed;
    private volatile GuestCursor cursor = GuestCursor.UNSET;

    CursorReceiver(Runnable changed) {
        this.changed = changed;
    }

    GuestCursor cursor() {
        return cursor;
    }

    @Override
    public void receive(int type, SpiceBody body) throws SpiceException {
        var before = cursor;
        cursor =
                switch (type) {
                    case INIT, SET -> read(type, body);
                    case RESET -> GuestCursor.UNSET;
                    case MOVE -> new GuestCursor(before.shape(), true, body.i16(), body.i16());
                    case HIDE -> new GuestCursor(before.shape(), false, before.x(), before.y());
                    case TRAIL, INVALIDATE_ONE, INVALIDATE_ALL -> before;
                    default -> throw SpiceException.unsupported("cursor message " + type);
                };
        changed.run();
    }

    private static GuestCursor read(int type, SpiceBody body) throws SpiceException {
        int x = body.i16();
        int y = body.i16();
        if (type == INIT) {
            body.skip(4); // trail
        }
        boolean visible = body.u8() != 0;
        return new GuestCursor(shape(body), visible, x, y);
    }

    private static Optional<GuestCursor.Shape> shape(SpiceBody body) throws SpiceException {
        if ((body.u16() & (NO_SHAPE | FROM_CACHE)) != 0) {
            return Optional.empty();
        }
        body.skip(8); // ID
        int format = body.u8();
        int width = body.u16();
        int height = body.u16();
        if (width > MAX_SIDE || height > MAX_SIDE) {
            throw SpiceException.oversized("cursor " + width + " × " + height);
        }
        if (format != FORMAT_ALPHA || width == 0 || height == 0) {
            return Optional.empty();
        }
        return Optional.of(
                new GuestCursor.Shape(
                        width, height, body.u16(), body.u16(), body.pixels((long) width * height)));
    }
}
