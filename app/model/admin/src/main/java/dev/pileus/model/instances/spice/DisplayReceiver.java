package dev.pileus.model.instances.spice;

import java.io.IOException;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.List;

/// The display channel. Except for a QXL card, QEMU draws only by copying 32-bit bitmaps to one
/// surface. Any other command ends the session, since skipping it would leave a wrong picture.
final class DisplayReceiver implements SpiceChannel.Receiver {
    static final int CHANNEL = 2;
    static final int MAX_SIDE = 4096;

    // from the server
    private static final int MARK = 102;
    private static final int INVALIDATE_LIST = 105;
    private static final int INVALIDATE_PIXMAPS = 106;
    private static final int INVALIDATE_PALETTES = 108;
    private static final int DESTROY_STREAMS = 126;
    private static final int DRAW_COPY = 304;
    private static final int CREATE_SURFACE = 314;
    private static final int DESTROY_SURFACE = 315;
    private static final int MONITORS = 317;

    // to the server
    private static final int INIT = 101;
    private static final int PREFER_COMPRESSION = 103;

    private static final byte UNCOMPRESSED = 1;
    private static final int SURFACE_XRGB = 32;
    private static final int CLIP_RECTANGLES = 1;
    private static final int OPERATION_PUT = 8;
    private static final int IMAGE_BITMAP = 0;
    private static final int BITMAP_XRGB = 8;
    private static final int BITMAP_RGBA = 9;
    private static final int TOP_DOWN = 4;

    private final Framebuffer picture;
    private final Runnable changed;

    DisplayReceiver(Framebuffer picture, Runnable changed) {
        this.picture = picture;
        this.changed = changed;
    }

    /// Asks for pictures without compression or caches. In the other order, the first picture would
    /// be compressed.
    static void start(SpiceChannel channel) throws IOException {
        channel.send(PREFER_COMPRESSION, SpiceBody.allocate(1).put(UNCOMPRESSED));
        channel.send(INIT, SpiceBody.allocate(14));
    }

    @Override
    public int maxBytes() {
        return SpiceChannel.MAX_BYTES + size(picture.bounds()) * Integer.BYTES;
    }

    @Override
    public void receive(int type, SpiceBody body) throws SpiceException {
        switch (type) {
            case CREATE_SURFACE -> createSurface(body);
            case DESTROY_SURFACE -> {
                require("surface", body.i32(), 0);
                picture.reset(0, 0);
            }
            case DRAW_COPY -> copy(body);
            case MARK,
                    INVALIDATE_LIST,
                    INVALIDATE_PIXMAPS,
                    INVALIDATE_PALETTES,
                    DESTROY_STREAMS,
                    MONITORS -> {}
            default -> throw SpiceException.unsupported("display message " + type);
        }
        changed.run();
    }

    private void createSurface(SpiceBody body) throws SpiceException {
        require("surface", body.i32(), 0);
        long width = body.u32();
        long height = body.u32();
        require("surface format", body.i32(), SURFACE_XRGB);
        if (width > MAX_SIDE || height > MAX_SIDE) {
            throw SpiceException.oversized(width + " × " + height);
        }
        picture.reset((int) width, (int) height);
    }

    private void copy(SpiceBody body) throws SpiceException {
        require("surface", body.i32(), 0);
        var target = PixelArea.read(body);
        if (!picture.bounds().contains(target)) {
            throw SpiceException.malformed("target area");
        }
        var parts = clip(body, target);
        long image = body.u32();
        var source = PixelArea.read(body);
        require("raster operation", body.u16(), OPERATION_PUT);
        body.skip(10); // scale mode; flags and position of the mask
        require("mask", body.i32(), 0);
        body.seek(image);
        var bitmap = Bitmap.read(body);
        if (!bitmap.bounds().contains(source)) {
            throw SpiceException.malformed("source area");
        }
        if (source.width() != target.width() || source.height() != target.height()) {
            throw SpiceException.unsupported("scaled copy");
        }
        for (var part : parts) {
            int x = source.left() + part.left() - target.left();
            picture.put(
                    part, bitmap.pixels(), y -> bitmap.index(x, source.top() + y - target.top()));
        }
    }

    /// Returns the parts of the target to draw. They may not add up to more than the target, which
    /// keeps the work proportional to the size of the message.
    private static List<PixelArea> clip(SpiceBody body, PixelArea target) throws SpiceException {
        int type = body.u8();
        if (type == 0) {
            return List.of(target);
        }
        require("clip type", type, CLIP_RECTANGLES);
        long count = body.u32();
        if (count > MAX_SIDE) {
            throw SpiceException.oversized(count + " clip rectangles");
        }
        var parts = new ArrayList<PixelArea>();
        for (long i = 0; i < count; i++) {
            parts.add(target.intersection(PixelArea.read(body)));
        }
        parts.removeIf(PixelArea::isEmpty);
        if (parts.stream().mapToLong(DisplayReceiver::size).sum() > size(target)) {
            throw SpiceException.malformed("overlapping clip");
        }
        return parts;
    }

    private static int size(PixelArea area) {
        return area.width() * area.height();
    }

    private static void require(String field, int value, int supported) throws SpiceException {
        if (value != supported) {
            throw SpiceException.unsupported(field + " " + value);
        }
    }

    private record Bitmap(PixelArea bounds, int rowLength, boolean topDown, IntBuffer pixels) {
        static Bitmap read(SpiceBody body) throws SpiceException {
            body.skip(8); // ID
            require("image type", body.u8(), IMAGE_BITMAP);
            body.skip(9); // cache flags, and the size, which is repeated below
            int format = body.u8();
            if (format != BITMAP_RGBA) {
                require("bitmap format", format, BITMAP_XRGB);
            }
            int flags = body.u8();
            require("bitmap flags", flags & ~TOP_DOWN, 0);
            var bounds = PixelArea.ofSize(body.i32(), body.i32());
            int stride = body.i32();
            require("palette", body.i32(), 0);
            int rowLength = stride / Integer.BYTES;
            if (bounds.isEmpty() || stride % Integer.BYTES != 0 || rowLength < bounds.width()) {
                throw SpiceException.malformed("bitmap size");
            }
            return new Bitmap(
                    bounds,
                    rowLength,
                    flags == TOP_DOWN,
                    body.pixels((long) rowLength * bounds.height()));
        }

        int index(int x, int y) {
            return (topDown ? y : bounds.height() - 1 - y) * rowLength + x;
        }
    }
}
