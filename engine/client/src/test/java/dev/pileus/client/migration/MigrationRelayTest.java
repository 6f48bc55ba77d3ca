package dev.pileus.client.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.Request;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MigrationRelayTest {
    private final MigrationRelay relay = new MigrationRelay();
    private final RecordingSocket source = new RecordingSocket();
    private final RecordingSocket target = new RecordingSocket();

    MigrationRelayTest() {
        relay.join(source, target);
    }

    @Test
    void keepsTypesAndEmptyMessagesAndClosesLast() {
        source.listener.onMessage(source, ByteString.EMPTY);
        source.listener.onMessage(source, "");
        source.listener.onFailure(source, new IOException(), null);
        assertThat(target.sent).containsExactly(ByteString.EMPTY, "", "closed");
    }

    @Test
    void readsNothingMoreUntilTheReceiverHasRoom() throws InterruptedException {
        var reader = blockedReader();
        target.unsent = 0;
        reader.join();
        assertThat(relay.bytes()).isEqualTo(4);
    }

    @Test
    void releasesTheSenderWhenTheReceiverFails() {
        var reader = blockedReader();
        target.listener.onFailure(target, new IOException(), null);
        await().until(() -> !reader.isAlive());
        assertThat(source.sent).containsExactly("closed");
    }

    private Thread blockedReader() {
        target.unsent = MigrationRelay.UNSENT;
        var reader =
                Thread.ofVirtual()
                        .start(() ->
                                source.listener.onMessage(source, ByteString.encodeUtf8("data")));
        await().until(() -> reader.getState() == Thread.State.TIMED_WAITING);
        assertThat(target.sent).isEmpty();
        return reader;
    }

    private static final class RecordingSocket implements WebSocket, MigrationRelay.Dialer {
        final List<Object> sent = new CopyOnWriteArrayList<>();
        volatile long unsent;
        WebSocketListener listener = new WebSocketListener() {};

        @Override
        public WebSocket open(WebSocketListener opened) {
            listener = opened;
            return this;
        }

        @Override
        public Request request() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long queueSize() {
            return unsent;
        }

        @Override
        public boolean send(String text) {
            return sent.add(text);
        }

        @Override
        public boolean send(ByteString bytes) {
            return sent.add(bytes);
        }

        @Override
        public boolean close(int code, @Nullable String reason) {
            return sent.add("closed");
        }

        @Override
        public void cancel() {
            sent.add("cancelled");
        }
    }
}
