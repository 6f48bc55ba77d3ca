package dev.pileus.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.BufferedSink;
import org.jspecify.annotations.Nullable;

/// Requests whose bodies are files rather than JSON. They go through in pieces, whatever their size
/// and however long that takes.
final class Transfer {
    static final MediaType OCTETS = MediaType.get("application/octet-stream");
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int PIECE = 1 << 16;

    private final Calls calls;
    private final ApiRequest request;
    private final Endpoint endpoint;

    Transfer(Calls calls, ApiRequest request) {
        this.calls = calls;
        this.request = request;
        this.endpoint = calls.transport().addresses().inOrder().getFirst();
    }

    /// Sends it; whatever the server answers is the caller's, who closes it.
    ///
    /// @param content null for none
    Response send(@Nullable RequestBody content, Map<String, String> headers) {
        calls.transport().wire().check(endpoint, request);
        var wanted = request.at(endpoint).tag(Timeouts.class, calls.timeouts());
        if (content != null) {
            wanted.post(content);
        }
        headers.forEach(wanted::header);
        var call = calls.transport().wire().client(endpoint).newCall(wanted.build());
        call.timeout().clearTimeout();
        try {
            return call.execute();
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Switches a connection of its own to another protocol, talks on it, and closes it. OkHttp
    /// hands over the socket only after `Connection: Upgrade`, which not all servers send.
    ///
    /// @return the result of the conversation
    /// @throws ClientException also if the server does not switch
    boolean upgrade(String protocol, Conversation conversation) {
        var succeeded = new AtomicBoolean();
        Interceptor talk =
                chain -> {
                    var response = chain.proceed(chain.request());
                    if (response.code() == SWITCHING_PROTOCOLS) {
                        try (var socket = Objects.requireNonNull(chain.connection()).socket()) {
                            socket.setSoTimeout(chain.readTimeoutMillis());
                            succeeded.set(conversation.run(socket));
                        }
                    }
                    return response;
                };
        var wanted =
                request.at(endpoint)
                        .tag(Timeouts.class, calls.timeouts())
                        .header("Connection", "Upgrade")
                        .header("Upgrade", protocol);
        var client = calls.transport().wire().clientForChanges(endpoint).newBuilder();
        var call = client.addNetworkInterceptor(talk).build().newCall(wanted.build());
        try (var response = call.execute()) {
            var handedOver = response.socket();
            if (handedOver != null) {
                handedOver.getSource().close();
                handedOver.getSink().close();
            }
            if (response.code() != SWITCHING_PROTOCOLS) {
                throw unexpected(response);
            }
            return succeeded.get();
        } catch (SftpClient.RefusedException refusal) {
            var failure =
                    new Failure.Refused(HttpURLConnection.HTTP_BAD_REQUEST, Faults.text(refusal));
            throw new ClientException(failure, endpoint, request.toString(), refusal);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// What is said after [#upgrade].
    @FunctionalInterface
    interface Conversation {
        boolean run(Socket socket) throws IOException;
    }

    /// Sends something, and reads the answer, which is JSON.
    Answer put(RequestBody content, Map<String, String> headers) {
        try (var response = send(content, headers)) {
            return new AnswerReader(endpoint, request).read(response);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Asks for something that is no JSON.
    ///
    /// @throws ClientException where the server has an error instead
    Response get() {
        var response = send(null, Map.of());
        if (response.isSuccessful()) {
            return response;
        }
        try (response) {
            throw unexpected(response);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Reading the answer throws the server's own error, where it is one.
    private ClientException unexpected(Response response) throws IOException {
        var answer = new AnswerReader(endpoint, request).read(response);
        return answer.failed(new Failure.NotAServer("HTTP " + response.code()));
    }

    /// Copies what the server has.
    ///
    /// @param progress hears how many bytes have arrived
    /// @throws UncheckedIOException when it cannot be written
    void fetch(OutputStream to, LongConsumer progress) {
        try (var response = get()) {
            copy(
                    response.body().byteStream(),
                    (bytes, offset, count) -> write(to, bytes, offset, count),
                    progress);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private static void write(OutputStream to, byte[] bytes, int offset, int count) {
        try {
            to.write(bytes, offset, count);
        } catch (IOException full) {
            throw new UncheckedIOException(full);
        }
    }

    ClientException lost(IOException cause) {
        return new ClientException(
                new Failure.ConnectionLost(Faults.text(cause)),
                endpoint,
                request.toString(),
                cause);
    }

    /// A file of this computer.
    ///
    /// @param progress hears how many bytes have left
    /// @throws UncheckedIOException where it cannot be read
    static RequestBody file(Path source, LongConsumer progress) {
        try {
            return new Content(OCTETS, Files.size(source), () -> open(source), progress);
        } catch (IOException e) {
            throw disk(source, e);
        }
    }

    private static InputStream open(Path source) {
        try {
            return Files.newInputStream(source);
        } catch (IOException e) {
            throw disk(source, e);
        }
    }

    /// This computer's disk is at fault, not the connection.
    static UncheckedIOException disk(Path file, IOException fault) {
        var reason =
                switch (fault) {
                    case NoSuchFileException missing -> "no such file or folder";
                    case AccessDeniedException forbidden -> "permission denied";
                    default -> Faults.text(fault);
                };
        return new UncheckedIOException("%s: %s".formatted(file, reason), fault);
    }

    /// What another server is sending.
    static RequestBody passedOn(Response response, LongConsumer progress) {
        var body = response.body();
        var type = body.contentType();
        return new Content(
                type == null ? OCTETS : type, body.contentLength(), body::byteStream, progress);
    }

    private static void copy(InputStream from, Target to, LongConsumer progress)
            throws IOException {
        try (from) {
            var piece = new byte[PIECE];
            long done = 0;
            for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                to.write(piece, 0, count);
                done += count;
                progress.accept(done);
            }
        }
    }

    @FunctionalInterface
    private interface Target {
        void write(byte[] bytes, int offset, int count) throws IOException;
    }

    /// Opened when it is sent.
    @FunctionalInterface
    private interface Source {
        InputStream open() throws IOException;
    }

    /// Can be sent once.
    private static final class Content extends RequestBody {
        private final MediaType type;
        private final long length;
        private final Source source;
        private final LongConsumer progress;

        Content(MediaType type, long length, Source source, LongConsumer progress) {
            this.type = type;
            this.length = length;
            this.source = source;
            this.progress = progress;
        }

        @Override
        public MediaType contentType() {
            return type;
        }

        @Override
        public long contentLength() {
            return length;
        }

        @Override
        public boolean isOneShot() {
            return true;
        }

        @Override
        public void writeTo(BufferedSink sink) throws IOException {
            copy(source.open(), sink::write, progress);
        }
    }
}
