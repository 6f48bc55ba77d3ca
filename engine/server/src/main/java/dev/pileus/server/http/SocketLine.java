package dev.pileus.server.http;

import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import dev.pileus.server.http.Socket.SocketMessage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/// Adapts a websocket to an [OperationChannel]: data is sent in binary frames, and end of stream as
/// an empty text frame.
public record SocketLine(Socket socket) implements OperationChannel {
    @Override
    public void send(ByteBuffer bytes) throws InterruptedException {
        socket.sendBinary(bytes);
    }

    @Override
    public void sendEnd() throws InterruptedException {
        socket.sendText("");
    }

    @Override
    public void ping() throws InterruptedException {
        socket.ping();
    }

    @Override
    public void awaitRead() throws InterruptedException {
        socket.awaitRead();
    }

    @Override
    public Optional<Message> receive(Duration timeout) throws InterruptedException {
        return socket.receive(timeout)
                .map(message ->
                        switch (message) {
                            case SocketMessage.Text(var text) -> new Message.Text(text);
                            case SocketMessage.Binary(var bytes) -> new Message.Bytes(bytes);
                        });
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public boolean isCutOff() {
        return socket.isCutOff();
    }

    @Override
    public void onClose(Runnable action) {
        socket.onClose(action);
    }
}
