package dev.pileus.model.instances.spice;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// The inputs channel: the guest's keyboard and mouse. Thread-safe; no public method blocks.
///
/// Only modifiers and buttons are ever held. Other keys are pressed and released in one write, so
/// that a slow network cannot make the guest repeat them.
public final class GuestInput {
    static final int CHANNEL = 3;
    static final int MAX_QUEUED = 1 << 14;

    // from the server
    private static final int INIT = 101;
    private static final int LOCKS = 102;

    // to the server
    private static final int KEY_DOWN = 101;
    private static final int KEY_UP = 102;
    private static final int SET_LOCKS = 103;
    private static final int MOTION = 111;
    private static final int POSITION = 112;
    private static final int BUTTON_DOWN = 113;
    private static final int BUTTON_UP = 114;

    private static final int CAPS_LOCK = 4;
    private static final int RELEASED = 0x80;

    private final BlockingQueue<byte[]> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private final Runnable overflowed;
    private Set<Integer> modifiers = Set.of();
    private int buttons;
    private int locks;
    private volatile boolean absolute;

    /// A mouse button. A step of the wheel is a press and a release.
    public enum Button {
        LEFT(1, 1),
        MIDDLE(2, 2),
        RIGHT(3, 4),
        WHEEL_UP(4, 0),
        WHEEL_DOWN(5, 0);

        private final int number;
        private final int mask;

        Button(int number, int mask) {
            this.number = number;
            this.mask = mask;
        }
    }

    /// Creates the input of one session.
    ///
    /// @param overflowed is run when input is lost because the server does not read it
    GuestInput(Runnable overflowed) {
        this.overflowed = overflowed;
    }

    /// Returns whether the guest takes positions ([#moveTo]) and not distances ([#moveBy]).
    public boolean isAbsolute() {
        return absolute;
    }

    void setAbsolute(boolean absolute) {
        this.absolute = absolute;
    }

    /// Holds down exactly these modifier keys.
    public synchronized void hold(Set<Integer> keys) {
        changeModifiers(keys);
        submit();
    }

    /// Types a keystroke, and then restores the held modifiers. Turns the guest's Caps Lock off
    /// first, which would change the character.
    public synchronized void type(Keystroke stroke) {
        if ((locks & CAPS_LOCK) != 0) {
            locks &= ~CAPS_LOCK;
            add(SET_LOCKS, SpiceBody.allocate(2).putShort((short) locks));
        }
        var held = modifiers;
        changeModifiers(stroke.modifiers());
        key(stroke.key(), true);
        key(stroke.key(), false);
        hold(held);
    }

    public synchronized void moveTo(int x, int y) {
        // The last byte is the number of the display.
        add(POSITION, SpiceBody.allocate(11).putInt(x).putInt(y).putShort((short) buttons));
        submit();
    }

    public synchronized void moveBy(int dx, int dy) {
        add(MOTION, SpiceBody.allocate(10).putInt(dx).putInt(dy).putShort((short) buttons));
        submit();
    }

    public synchronized void press(Button button) {
        buttons |= button.mask;
        button(BUTTON_DOWN, button);
    }

    public synchronized void release(Button button) {
        buttons &= ~button.mask;
        button(BUTTON_UP, button);
    }

    /// Releases every key and button that is held.
    public synchronized void releaseAll() {
        for (var button : Button.values()) {
            if ((buttons & button.mask) != 0) {
                release(button);
            }
        }
        hold(Set.of());
    }

    synchronized void receive(int type, SpiceBody body) throws SpiceException {
        if (type == INIT || type == LOCKS) {
            locks = body.u16();
        }
    }

    /// Writes the input to a channel until the thread is interrupted.
    void sendAll(SpiceChannel channel) throws IOException, InterruptedException {
        while (true) {
            channel.write(queue.take());
        }
    }

    private void changeModifiers(Set<Integer> wanted) {
        modifiers.stream()
                .filter(key -> !wanted.contains(key))
                .sorted()
                .forEach(key -> key(key, false));
        wanted.stream()
                .filter(key -> !modifiers.contains(key))
                .sorted()
                .forEach(key -> key(key, true));
        modifiers = Set.copyOf(wanted);
    }

    private void key(int code, boolean down) {
        var bytes = SpiceBody.allocate(4);
        if (code > 0xff) {
            bytes.put((byte) (code >> 8));
        }
        add(down ? KEY_DOWN : KEY_UP, bytes.put((byte) (down ? code : code | RELEASED)));
    }

    private void button(int type, Button button) {
        add(type, SpiceBody.allocate(3).put((byte) button.number).putShort((short) buttons));
        submit();
    }

    private void add(int type, ByteBuffer body) {
        batch.writeBytes(SpiceChannel.frame(type, body));
    }

    private void submit() {
        if (batch.size() > 0 && !queue.offer(batch.toByteArray())) {
            overflowed.run();
        }
        batch.reset();
    }
}
