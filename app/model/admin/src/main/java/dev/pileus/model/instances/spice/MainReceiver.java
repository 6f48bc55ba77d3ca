package dev.pileus.model.instances.spice;

import java.io.IOException;
import java.util.OptionalInt;

/// The main channel: learns the session's ID, and asks for an absolute pointer whenever the guest
/// has one.
final class MainReceiver implements SpiceChannel.Receiver {
    static final int CHANNEL = 1;

    // from the server
    private static final int INIT = 103;
    private static final int MOUSE_MODE = 105;

    // to the server
    private static final int ATTACH_CHANNELS = 104;
    private static final int REQUEST_MOUSE_MODE = 105;

    private static final short ABSOLUTE = 2;

    private final SpiceChannel channel;
    private final Runnable changed;
    private OptionalInt session = OptionalInt.empty();
    private final GuestInput input;

    MainReceiver(SpiceChannel channel, GuestInput input, Runnable changed) {
        this.channel = channel;
        this.input = input;
        this.changed = changed;
    }

    /// Receives messages until the session's ID is known, and returns it.
    int awaitSession() throws IOException {
        while (session.isEmpty()) {
            channel.receive(this);
        }
        return session.getAsInt();
    }

    @Override
    public void receive(int type, SpiceBody body) throws IOException {
        switch (type) {
            case INIT -> {
                session = OptionalInt.of(body.i32());
                body.skip(4); // number of displays
                chooseMouseMode(body.i32(), body.i32());
                channel.send(ATTACH_CHANNELS, SpiceBody.allocate(0));
            }
            case MOUSE_MODE -> chooseMouseMode(body.u16(), body.u16());
            default -> {
                // Names, clocks and the guest's agent affect neither picture nor input.
            }
        }
    }

    private void chooseMouseMode(int supported, int current) throws IOException {
        if (current != ABSOLUTE && (supported & ABSOLUTE) != 0) {
            channel.send(REQUEST_MOUSE_MODE, SpiceBody.allocate(2).putShort(ABSOLUTE));
        }
        input.setAbsolute(current == ABSOLUTE);
        changed.run();
    }
}
