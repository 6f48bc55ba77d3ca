package dev.pileus.model.instances.spice;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One connection to the screen of a virtual machine, with a virtual thread for each channel. The
/// first fault on any channel ends them all. Thread-safe; no public method blocks.
public final class SpiceSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SpiceSession.class);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final SpiceTransport transport;
    private final Runnable changed;
    private final Duration patience;
    private final Framebuffer picture = new Framebuffer();
    private final GuestInput input = new GuestInput(() -> fail(SpiceException.stalled()));
    private final CursorReceiver cursor;
    private final List<SpiceChannel> channels = new CopyOnWriteArrayList<>();
    private final List<Closeable> resources = new ArrayList<>();
    private volatile Deadline firstAnswer;
    private volatile Optional<Phrase> end = Optional.empty();

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private SpiceSession(SpiceTransport transport, Runnable changed, Duration patience) {
        this.transport = transport;
        this.changed = changed;
        this.patience = patience;
        cursor = new CursorReceiver(changed);
        firstAnswer = Deadline.in(patience);
    }

    /// Begins to connect.
    ///
    /// @param changed is run on any thread after a change of the picture, the cursor or the mouse
    ///   mode, and when the session has ended
    public static SpiceSession open(SpiceTransport transport, Runnable changed) {
        return open(transport, changed, PATIENCE);
    }

    static SpiceSession open(SpiceTransport transport, Runnable changed, Duration patience) {
        var session = new SpiceSession(transport, changed, patience);
        session.start("link", session::connect);
        session.start("watchdog", session::watch);
        return session;
    }

    public Framebuffer picture() {
        return picture;
    }

    public GuestCursor cursor() {
        return cursor.cursor();
    }

    public GuestInput input() {
        return input;
    }

    /// Returns why the session has ended; its picture must not be shown after that.
    public Optional<Phrase> end() {
        return end;
    }

    @Override
    public void close() {
        finish(Phrase.of("screen.end.disconnected"));
    }

    /// Links the display last, so that input works as soon as there is a picture.
    private void connect() throws IOException {
        var main = link(MainReceiver.CHANNEL, 0);
        var receiver = new MainReceiver(main, input, changed);
        int session = receiver.awaitSession();
        start("main", () -> main.receiveAll(receiver));

        var inputs = link(GuestInput.CHANNEL, session);
        start("inputs", () -> inputs.receiveAll(input::receive));
        start("sender", () -> input.sendAll(inputs));

        var cursors = link(CursorReceiver.CHANNEL, session);
        start("cursor", () -> cursors.receiveAll(cursor));

        var display = link(DisplayReceiver.CHANNEL, session);
        DisplayReceiver.start(display);
        start("display", () -> display.receiveAll(new DisplayReceiver(picture, this::drawn)));
    }

    private void drawn() {
        firstAnswer = Deadline.never();
        changed.run();
    }

    private SpiceChannel link(int type, int session) throws IOException {
        var stream = transport.open();
        closeAtEnd(stream.closer());
        var channel = new SpiceChannel(stream, patience);
        channels.add(channel);
        SpiceLink.establish(channel, type, session);
        return channel;
    }

    /// Enforces the deadlines, which a plain stream cannot.
    private void watch() throws SpiceException {
        if (Retry.every(patience.dividedBy(10))
                .until(() ->
                        firstAnswer.passed()
                                || channels.stream().anyMatch(SpiceChannel::isStalled))) {
            throw SpiceException.stalled();
        }
    }

    private void start(String name, Work work) {
        var thread =
                Thread.ofVirtual()
                        .name("spice-" + name)
                        .uncaughtExceptionHandler((_, failure) -> fail(failure))
                        .start(() -> {
                            try {
                                work.run();
                            } catch (IOException | InterruptedException failure) {
                                fail(failure);
                            }
                        });
        closeAtEnd(thread::interrupt);
    }

    private void fail(Throwable failure) {
        var reason =
                failure instanceof SpiceException known
                        ? known.reason()
                        : Phrase.of("screen.end.lost", ErrorTexts.details(failure));
        if (finish(reason)) {
            LOG.debug("The graphical console has ended", failure);
        }
    }

    /// Ends the session, and returns whether it was still open.
    private boolean finish(Phrase reason) {
        synchronized (this) {
            if (end.isPresent()) {
                return false;
            }
            end = Optional.of(reason);
            resources.forEach(SpiceSession::closeInBackground);
        }
        changed.run();
        return true;
    }

    private synchronized void closeAtEnd(Closeable resource) {
        if (end.isPresent()) {
            closeInBackground(resource);
        } else {
            resources.add(resource);
        }
    }

    private static void closeInBackground(Closeable resource) {
        Thread.startVirtualThread(() -> {
            try {
                resource.close();
            } catch (IOException failure) {
                LOG.debug("A stream of the graphical console was not closed", failure);
            }
        });
    }
}
