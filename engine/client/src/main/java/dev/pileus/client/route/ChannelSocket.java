package dev.pileus.client.route;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import okio.Okio;
import okio.Pipe;

/// Presents an [SshChannel] as a client socket, on which TLS and HTTP can run. The target is fixed:
/// the address given to `connect` is only reported back.
final class ChannelSocket extends SocketImpl {
    private static final int BUFFER = 1 << 18;

    /// Opens the channel; interrupted if the socket is closed meanwhile.
    interface Opener {
        SshChannel open(Duration limit) throws IOException, InterruptedException;
    }

    private final Opener opener;
    private final Pipe incoming = new Pipe(BUFFER);
    private final Pipe outgoing = new Pipe(BUFFER);
    private final CompletableFuture<SshChannel> channel = new CompletableFuture<>();
    private final InputStream input = new Input(Okio.buffer(incoming.source()).inputStream());
    private final OutputStream output = new Output(Okio.buffer(outgoing.sink()).outputStream());
    private volatile int timeoutMillis;

    private ChannelSocket(Opener opener) {
        this.opener = opener;
    }

    static Socket unconnected(Opener opener) throws SocketException {
        return new Socket(new ChannelSocket(opener)) {};
    }

    @Override
    protected void connect(SocketAddress target, int millis) throws IOException {
        address = InetAddress.getByAddress(new byte[4]);
        port = ((InetSocketAddress) target).getPort();
        var limit = millis == 0 ? SshCommand.LOGIN_TIME : Duration.ofMillis(millis);
        var opening = Thread.startVirtualThread(() -> open(limit));
        try {
            channel.get().attach(incoming, outgoing);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException fault ? fault : new IOException(failed);
        } catch (InterruptedException interrupted) {
            close();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } finally {
            opening.interrupt();
        }
    }

    private void open(Duration limit) {
        try {
            var opened = opener.open(limit);
            if (!channel.complete(opened)) {
                opened.close();
            }
        } catch (IOException | InterruptedException | RuntimeException failed) {
            channel.completeExceptionally(failed);
        }
    }

    @Override
    protected void connect(String host, int port) throws IOException {
        connect(InetSocketAddress.createUnresolved(host, port), 0);
    }

    @Override
    protected void connect(InetAddress host, int port) throws IOException {
        connect(new InetSocketAddress(host, port), 0);
    }

    @Override
    protected InputStream getInputStream() {
        return input;
    }

    @Override
    protected OutputStream getOutputStream() {
        return output;
    }

    @Override
    protected int available() throws IOException {
        return input.available();
    }

    @Override
    protected void shutdownInput() {
        incoming.cancel();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        outgoing.sink().close();
    }

    @Override
    protected void close() {
        channel.completeExceptionally(new SocketException("Socket closed"));
        var _ = channel.thenAccept(SshChannel::close);
        shutdownInput();
        try {
            shutdownOutput();
        } catch (IOException undelivered) {
            // The process has ended before the socket.
        }
        // Releases a writer that a stalled tunnel blocks.
        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(outgoing::cancel);
    }

    @Override
    public void setOption(int option, Object value) {
        if (option == SO_TIMEOUT) {
            timeoutMillis = (Integer) value;
        }
    }

    @Override
    public Object getOption(int option) throws SocketException {
        return switch (option) {
            case SO_TIMEOUT -> timeoutMillis;
            case SO_LINGER -> -1;
            default -> throw unsupported();
        };
    }

    @Override
    protected void create(boolean stream) {
        // Needs no descriptor.
    }

    @Override
    protected void bind(InetAddress host, int port) throws IOException {
        throw unsupported();
    }

    @Override
    protected void listen(int backlog) throws IOException {
        throw unsupported();
    }

    @Override
    protected void accept(SocketImpl other) throws IOException {
        throw unsupported();
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        throw unsupported();
    }

    private static SocketException unsupported() {
        return new SocketException("Not supported over ssh");
    }

    private static IOException asSocketFault(Exception fault) {
        var translated =
                fault instanceof InterruptedIOException
                        ? new SocketTimeoutException("Read timed out")
                        : new SocketException("The ssh connection is closed");
        translated.initCause(fault);
        return translated;
    }

    /// Applies the read timeout. `Socket` reads single bytes through this method too.
    private final class Input extends FilterInputStream {
        Input(InputStream pipe) {
            super(pipe);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            incoming.source().timeout().timeout(timeoutMillis, TimeUnit.MILLISECONDS);
            try {
                return in.read(bytes, offset, length);
            } catch (IOException fault) {
                throw asSocketFault(fault);
            }
        }
    }

    /// Passes each write on at once.
    private static final class Output extends FilterOutputStream {
        Output(OutputStream pipe) {
            super(pipe);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
                out.flush();
            } catch (IOException | IllegalStateException closed) {
                throw asSocketFault(closed);
            }
        }
    }
}
