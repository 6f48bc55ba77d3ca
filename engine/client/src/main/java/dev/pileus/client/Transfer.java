package dev.pileus.client;

import dev.pileus.base.LimitedInput;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.sftp.SftpClient;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import okhttp3.Call;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.Buffer;
import okio.BufferedSink;
import okio.ForwardingSource;
import okio.Okio;
import org.jspecify.annotations.Nullable;

/// A request whose body or response is a file rather than JSON. Streams it without a limit on size
/// or total time.
final class Transfer {
    static final MediaType OCTETS = MediaType.get("application/octet-stream");
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int PIECE = 1 << 16;

    /// How junixsocket reports the interrupt of a virtual thread, at times with its flag cleared.
    /// The class is not public.
    private static final String UNIX_INTERRUPT =
            "org.newsclub.net.unix.SocketClosedByInterruptException";

    private final Calls calls;
    private final ApiRequest request;
    private final Endpoint endpoint;
    private CallProgress stage = new CallProgress();

    Transfer(Calls calls, ApiRequest request) {
        this.calls = calls;
        this.request = request;
        this.endpoint = calls.transport().addresses().inOrder().getFirst();
    }

    /// Sends the request and returns the response, whatever its status. The caller must close it.
    ///
    /// @param content null for none
    Response send(@Nullable RequestBody content, Map<String, String> headers) {
        var wire = calls.transport().wire();
        wire.check(endpoint, request);
        try {
            return execute(content, headers);
        } catch (ClientException e) {
            if (content != null
                    || !stage.isStale()
                    || !(e.failure() instanceof Failure.ConnectionLost)) {
                throw e;
            }
            // Retries on a new connection, since the server had closed the pooled one. This is safe
            // because only reads use pooled connections.
            wire.forgetIdleConnections();
            return execute(null, headers);
        }
    }

    private Response execute(@Nullable RequestBody content, Map<String, String> headers) {
        var wire = calls.transport().wire();
        var wanted = newRequest();
        if (content != null) {
            wanted.post(content);
        }
        headers.forEach((name, value) -> setHeader(wanted, name, value));
        var client =
                content == null && request.isReading()
                        ? wire.client(endpoint)
                        : wire.clientForChanges(endpoint);
        var call = client.newCall(wanted.build());
        call.timeout().clearTimeout();
        try {
            return run(call);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Executes a call. OkHttp throws an undeclared `InterruptedException` while it connects.
    private static Response run(Call call) throws IOException {
        try {
            return call.execute();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
            throw e;
        }
    }

    /// Sets a request header, encoding non-ASCII text as UTF-8, as the stock clients do.
    ///
    /// @throws IllegalArgumentException if the value has a control character
    private static void setHeader(Request.Builder request, String name, String value) {
        request.header(name, value.replaceAll("\\P{ASCII}", "?"));
        request.headers(
                request.build()
                        .headers()
                        .newBuilder()
                        .removeAll(name)
                        .addUnsafeNonAscii(name, value)
                        .build());
    }

    private Request.Builder newRequest() {
        stage = new CallProgress();
        return request.at(endpoint)
                .tag(Timeouts.class, calls.timeouts())
                .tag(CallProgress.class, stage);
    }

    /// Upgrades a dedicated HTTP connection to another protocol, such as SFTP, runs `conversation`
    /// on its socket, and closes it. Uses an interceptor: OkHttp hands over the socket only after
    /// `Connection: Upgrade`, which not all servers send.
    ///
    /// @return the result of the conversation
    /// @throws ClientException also if the server does not switch protocols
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
        var wanted = newRequest().header("Connection", "Upgrade").header("Upgrade", protocol);
        var client = calls.transport().wire().clientForChanges(endpoint).newBuilder();
        var call = client.addNetworkInterceptor(talk).build().newCall(wanted.build());
        try (var response = run(call)) {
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

    /// The protocol exchange that runs on the socket after [#upgrade].
    @FunctionalInterface
    interface Conversation {
        boolean run(Socket socket) throws IOException;
    }

    /// Posts the content and reads the JSON response.
    Answer put(RequestBody content, Map<String, String> headers) {
        try (var response = send(content, headers)) {
            return new AnswerReader(endpoint, request).read(response);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Returns a successful response with a raw body. The caller must close it.
    ///
    /// @throws ClientException if the server responds with an error
    Response get() {
        return get(Map.of());
    }

    /// Hands the raw response body to a reader.
    ///
    /// @throws IOException only from the reader itself
    <T> T read(DownloadReader<T> reader) throws IOException {
        try (var response = get(Map.of("Accept", OCTETS.toString()))) {
            var body =
                    new ForwardingSource(response.body().source()) {
                        @Override
                        public long read(Buffer sink, long count) {
                            try {
                                return super.read(sink, count);
                            } catch (IOException e) {
                                throw lost(e);
                            }
                        }
                    };
            return reader.read(Okio.buffer(body).inputStream(), response.body().contentLength());
        }
    }

    private Response get(Map<String, String> headers) {
        var response = send(null, headers);
        if (response.isSuccessful()) {
            return response;
        }
        try (response) {
            throw unexpected(response);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /// Throws the server's error if the response holds one; else returns a "not a server" failure.
    private ClientException unexpected(Response response) throws IOException {
        var answer = new AnswerReader(endpoint, request).read(response);
        return answer.failed(new Failure.NotAServer("HTTP " + response.code()));
    }

    /// Returns the response body; fails if it has more than `limit` bytes.
    byte[] bytes(long limit) {
        try (var response = get()) {
            return new LimitedInput(response.body().byteStream(), limit).readAllBytes();
        } catch (LimitedInput.LimitException e) {
            throw new ClientException(Faults.tooLarge(e), endpoint, request.toString(), e);
        } catch (IOException e) {
            throw lost(e);
        }
    }

    String text() {
        return new String(bytes(AnswerReader.LIMIT), StandardCharsets.UTF_8);
    }

    /// Copies the response body to a stream.
    ///
    /// @param progress receives the number of bytes downloaded so far
    /// @throws UncheckedIOException if the stream cannot be written
    void fetch(OutputStream to, LongConsumer progress) {
        fetchSized(to, _ -> progress);
    }

    /// Copies the response body to a stream, with a progress listener that knows the total size.
    ///
    /// @param sized creates the progress listener from the body's length, which is -1 if unknown
    /// @throws UncheckedIOException if the stream cannot be written
    void fetchSized(OutputStream to, LongFunction<LongConsumer> sized) {
        try (var response = get()) {
            var progress = sized.apply(response.body().contentLength());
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

    /// Converts a network exception to a [ClientException], classified by the stage that the
    /// transfer had reached.
    ClientException lost(IOException cause) {
        if (cause.getClass().getName().equals(UNIX_INTERRUPT)) {
            Thread.currentThread().interrupt();
        }
        var wire = calls.transport().wire();
        var failure =
                wire.isClosed() || Thread.currentThread().isInterrupted()
                        ? new Failure.Interrupted()
                        : wire.explain(cause, endpoint, stage);
        return new ClientException(failure, endpoint, request.toString(), cause);
    }

    /// Returns a request body that streams a local file.
    ///
    /// @param progress receives the number of bytes sent so far
    /// @throws UncheckedIOException if the file cannot be read
    static RequestBody file(Path source, LongConsumer progress) {
        try {
            return new Content(OCTETS, Files.size(source), () -> open(source), progress);
        } catch (IOException e) {
            throw disk(source, e);
        }
    }

    static RequestBody file(UploadSource source, LongConsumer progress) {
        return new Content(OCTETS, source.size(), source::open, progress);
    }

    /// Returns a request body of unknown length, which is produced while it is sent.
    static RequestBody written(BackupCalls.ArchiveWriter writer) {
        return new RequestBody() {
            @Override
            public MediaType contentType() {
                return OCTETS;
            }

            @Override
            public boolean isOneShot() {
                return true;
            }

            @Override
            public void writeTo(BufferedSink sink) throws IOException {
                sendHeaders(sink);
                var output =
                        new BufferedOutputStream(sink.outputStream(), PIECE) {
                            @Override
                            public void close() {
                                // Closing the sink after a failure would present the part as a
                                // whole body.
                            }
                        };
                writer.writeTo(output);
                output.flush();
            }
        };
    }

    /// Sends the headers ahead of the body, whose source may be slow: Incus 7 hangs up on a new
    /// connection that has sent none after 3 s.
    private static void sendHeaders(BufferedSink sink) throws IOException {
        sink.flush();
    }

    private static InputStream open(Path source) {
        try {
            return Files.newInputStream(source);
        } catch (IOException e) {
            throw disk(source, e);
        }
    }

    /// Wraps a local file error, to distinguish it from a connection failure.
    static UncheckedIOException disk(Path file, IOException fault) {
        var reason =
                switch (fault) {
                    case NoSuchFileException missing -> "no such file or folder";
                    case AccessDeniedException forbidden -> "permission denied";
                    default -> Faults.text(fault);
                };
        return new UncheckedIOException("%s: %s".formatted(file, reason), fault);
    }

    /// Returns a request body that relays another server's response body.
    static RequestBody relayBody(Response response, LongConsumer progress) {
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

    /// Opens the content lazily, when the request is sent.
    @FunctionalInterface
    private interface Source {
        InputStream open() throws IOException;
    }

    /// A streaming request body that can be sent only once.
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
            sendHeaders(sink);
            copy(source.open(), sink::write, progress);
        }
    }
}
