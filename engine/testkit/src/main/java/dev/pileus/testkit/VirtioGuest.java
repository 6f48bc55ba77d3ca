package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Acts as a guest's drivers for the display and tablet of a [PlainQemu], by writing to the
/// machine's memory through QEMU's test protocol. The layouts are those of the virtio standard.
public final class VirtioGuest implements AutoCloseable {
    private static final int CURSOR_SIDE = 64;

    // addresses in the machine
    private static final long DISPLAY_PCI_COMMAND = 0xb0008004L;
    private static final int QUEUES = 0x100_0000;
    private static final int REQUEST = 0x110_0000;
    private static final int RESPONSE = 0x110_1000;
    private static final int PIXELS = 0x200_0000;

    // registers of a device
    private static final int FEATURE_SELECT = 0x08;
    private static final int FEATURES = 0x0c;
    private static final int STATUS = 0x14;
    private static final int QUEUE_SELECT = 0x16;
    private static final int QUEUE_ENABLE = 0x1c;
    private static final int QUEUE_DESCRIPTORS = 0x20;
    private static final int QUEUE_AVAILABLE = 0x28;
    private static final int QUEUE_USED = 0x30;
    private static final int DRIVER_READY = 0x0f;

    // offsets within the memory of a queue
    private static final int AVAILABLE = 0x1000;
    private static final int USED = 0x2000;
    private static final int QUEUE_BYTES = 0x3000;

    // commands of the display
    private static final int CREATE = 0x101;
    private static final int SET_SCANOUT = 0x103;
    private static final int FLUSH = 0x104;
    private static final int TRANSFER = 0x105;
    private static final int ATTACH = 0x106;
    private static final int UPDATE_CURSOR = 0x300;
    private static final int MOVE_CURSOR = 0x301;
    private static final int FORMAT_BGRX = 2;

    private final SocketChannel socket;
    private final BufferedReader replies;
    private final String memoryMap;
    private final Random noise = new Random(1);
    private final int[] submitted = new int[2];
    private int resources;
    private int screen;
    private int screenWidth;

    public VirtioGuest(PlainQemu machine) throws IOException {
        memoryMap = machine.monitor("info mtree -f");
        socket = machine.connect("qtest");
        replies = new BufferedReader(Channels.newReader(socket, US_ASCII));
        ask("writew", DISPLAY_PCI_COMMAND, 0b111); // ports, memory and DMA
        long display = region("common-virtio-gpu");
        ask("writel", display + FEATURE_SELECT, 1);
        ask("writel", display + FEATURES, 1); // version 1
        for (int queue = 0; queue < submitted.length; queue++) {
            int base = QUEUES + queue * QUEUE_BYTES;
            ask("writew", display + QUEUE_SELECT, queue);
            ask("writel", display + QUEUE_DESCRIPTORS, base);
            ask("writel", display + QUEUE_AVAILABLE, base + AVAILABLE);
            ask("writel", display + QUEUE_USED, base + USED);
            ask("writew", display + QUEUE_ENABLE, 1);
            // Every command reuses one chain of two descriptors, the second of them writable.
            write(base, REQUEST, 0, 256, 0x10001, RESPONSE, 0, 256, 2);
        }
        ask("writeb", display + STATUS, DRIVER_READY);
    }

    /// Starts the tablet, which makes the pointer absolute.
    public void enableTablet() throws IOException {
        ask("writeb", region("common-virtio-input") + STATUS, DRIVER_READY);
    }

    /// Switches to a black screen of this size.
    public void resize(int width, int height) throws IOException {
        screen = createResource(width, height);
        screenWidth = width;
        submit(SET_SCANOUT, 0, 0, width, height, 0, screen);
    }

    /// Fills a rectangle of the screen with random colours.
    public void drawNoise(int x, int y, int width, int height) throws IOException {
        for (int row = 0; row < height; row++) {
            write(PIXELS + row * screenWidth * Integer.BYTES, noise.ints(width).toArray());
        }
        submit(TRANSFER, x, y, width, height, 0, 0, screen);
        submit(FLUSH, x, y, width, height, screen);
    }

    /// Sets a cursor of 64 by 64 pixels in one colour.
    public void setCursor(int argb, int hotX, int hotY) throws IOException {
        int cursor = createResource(CURSOR_SIDE, CURSOR_SIDE);
        var pixels = new int[CURSOR_SIDE * CURSOR_SIDE];
        Arrays.fill(pixels, argb);
        write(PIXELS, pixels);
        submit(TRANSFER, 0, 0, CURSOR_SIDE, CURSOR_SIDE, 0, 0, cursor);
        submit(UPDATE_CURSOR, 0, 0, 0, 0, cursor, hotX, hotY);
    }

    /// Moves the top left corner of the cursor.
    public void moveCursor(int x, int y) throws IOException {
        submit(MOVE_CURSOR, 0, x, y, 0, resources);
    }

    private int createResource(int width, int height) throws IOException {
        int resource = ++resources;
        submit(CREATE, resource, FORMAT_BGRX, width, height);
        submit(ATTACH, resource, 1, PIXELS, 0, width * height * Integer.BYTES, 0);
        return resource;
    }

    private void submit(int command, int... arguments) throws IOException {
        int queue = command >= UPDATE_CURSOR ? 1 : 0;
        int base = QUEUES + queue * QUEUE_BYTES;
        write(REQUEST, command);
        write(REQUEST + 24, arguments); // after the header
        int index = ++submitted[queue];
        ask("writew", base + AVAILABLE + 2, index);
        ask("writew", region("notify-virtio-gpu") + 4L * queue, queue);
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> Integer.decode(ask("readw", base + USED + 2)) == index);
    }

    private long region(String name) {
        var line = Pattern.compile("(\\p{XDigit}{16})-[^:]*: virtio-pci-" + name);
        return Long.parseLong(
                line.matcher(memoryMap).results().findFirst().orElseThrow().group(1), 16);
    }

    private void write(int address, int... words) throws IOException {
        var bytes = new byte[words.length * Integer.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer().put(words);
        ask("b64write", address, bytes.length, Base64.getEncoder().encodeToString(bytes));
    }

    private String ask(Object... words) throws IOException {
        socket.write(
                US_ASCII.encode(
                        Arrays.stream(words)
                                .map(String::valueOf)
                                .collect(Collectors.joining(" ", "", "\n"))));
        var reply = replies.readLine();
        if (reply == null || !reply.startsWith("OK")) {
            throw new IOException("QEMU answered " + words[0] + " with " + reply);
        }
        return reply.substring(2).strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
