package dev.pileus.model.instances.spice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.text.Messages;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SpiceSessionTest {
    private static final HexFormat HEX = HexFormat.of();

    private final List<Pipe> streams = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    @Test
    void closesAllChannelsAfterAFaultOnOne() throws IOException {
        try (var session = connect()) {
            streams.getLast().sink().write(ByteBuffer.wrap(HEX.parseHex("3001ffffffff")));

            assertThat(awaitEnd(session)).contains("screen.end.oversized");
            assertThat(streams).hasSize(4);
        }
    }

    @Test
    void findsAChannelStalledOnlyWithinAMessage() throws IOException {
        var received = new ByteArrayInputStream(HEX.parseHex("660000000000" + "6600"));
        var channel =
                new SpiceChannel(
                        new SpiceTransport.Stream(received, sent, sent), Duration.ofSeconds(-1));

        channel.receive((_, _) -> {});
        assertThat(channel.isStalled()).isFalse();
        assertThatThrownBy(() -> channel.receive((_, _) -> {})).isInstanceOf(SpiceException.class);
        assertThat(channel.isStalled()).isTrue();
    }

    @Test
    void endsWhenTheServerStaysSilent() {
        try (var session = SpiceSession.open(() -> open(), () -> {}, Duration.ofMillis(20))) {
            assertThat(awaitEnd(session)).contains("screen.end.stalled");
        }
    }

    @Test
    void endsInsteadOfQueueingInputWithoutLimit() {
        try (var session = SpiceSession.open(() -> open(), () -> {})) {
            for (int i = 0; i <= GuestInput.MAX_QUEUED; i++) {
                session.input().moveBy(1, 1);
            }
            assertThat(awaitEnd(session)).contains("screen.end.stalled");
        }
    }

    @Test
    void reportsTheWordsOfAFailedTransport() {
        SpiceTransport failing =
                () -> {
                    throw new IllegalStateException("Instance is not running");
                };
        try (var session = SpiceSession.open(failing, () -> {})) {
            assertThat(awaitEnd(session)).contains("Instance is not running");
        }
    }

    @Test
    void turnsOnlyCapsLockOffBeforeTyping() throws IOException {
        try (var session = connect()) {
            session.input().receive(102, new SpiceBody(HEX.parseHex("0600"))); // Caps and Num
            session.input().type(Keystroke.of(ScanCodes.ESCAPE));

            await().until(() ->
                    HEX.formatHex(sent.toByteArray())
                            .contains("6700020000000200" + "65000400000001000000"));
        }
    }

    @Test
    void answersAPingWithoutItsPadding() throws IOException {
        var stamp = "010000000203040506070809";

        RecordedSpice.channel(HEX.parseHex("04000e000000" + stamp + "0000"), sent)
                .receive((_, _) -> {});

        assertThat(HEX.formatHex(sent.toByteArray())).isEqualTo("03000c000000" + stamp);
    }

    private SpiceSession connect() throws IOException {
        var idle = new byte[0];
        var messages =
                List.of(
                                RecordedSpice.messages("main"),
                                idle,
                                idle,
                                RecordedSpice.messages("display"))
                        .iterator();
        var session =
                SpiceSession.open(() -> open(RecordedSpice.link(), messages.next()), () -> {});
        await().until(() -> !session.picture().bounds().isEmpty());
        return session;
    }

    /// Opens a stream that delivers these bytes and then stays silent.
    private SpiceTransport.Stream open(byte[]... parts) throws IOException {
        var pipe = Pipe.open();
        streams.add(pipe);
        for (var part : parts) {
            pipe.sink().write(ByteBuffer.wrap(part));
        }
        return new SpiceTransport.Stream(
                Channels.newInputStream(pipe.source()),
                sent,
                () -> {
                    pipe.source().close();
                    pipe.sink().close();
                });
    }

    private String awaitEnd(SpiceSession session) {
        await().until(() ->
                session.end().isPresent()
                        && streams.stream().noneMatch(pipe -> pipe.sink().isOpen()));
        return Messages.symbolic().text(session.end().orElseThrow());
    }
}
