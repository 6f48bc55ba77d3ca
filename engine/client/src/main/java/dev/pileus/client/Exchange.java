package dev.pileus.client;

import dev.pileus.base.Deadline;
import dev.pileus.client.route.SshTunnel;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.Call;
import okhttp3.Callback;
import okhttp3.Response;

/// One request to one endpoint. I/O runs on another thread while the caller waits, so that an
/// interrupt takes effect at once even if the socket blocks.
///
/// @param <T> what the response is read into
final class Exchange<T> {
    /// Converts an HTTP response to the result of the request.
    interface Decoder<T> {
        T decode(AnswerReader reader, Response response) throws IOException;
    }

    private final Endpoint endpoint;
    private final ApiRequest request;
    private final Timeouts timeouts;
    private final Decoder<T> decoder;
    private CallProgress progress = new CallProgress();

    Exchange(Endpoint endpoint, ApiRequest request, Timeouts timeouts, Decoder<T> decoder) {
        this.decoder = decoder;
        this.endpoint = endpoint;
        this.request = request;
        this.timeouts = timeouts;
    }

    /// Whether the server may have seen the request.
    boolean isSent() {
        return progress.isSent();
    }

    /// Sends the request and returns the decoded response. Retries a read once if its pooled
    /// connection was already closed. Throws [ClientException] for everything but a `sync` or
    /// `async` answer.
    T run(HttpClients wire, Duration limit) {
        var deadline = Deadline.in(limit);
        try {
            return once(wire, limit);
        } catch (ClientException e) {
            if (isHandshakeCut(e)) {
                progress = new CallProgress();
                return once(wire, deadline.left());
            }
            if (!progress.isStale()) {
                throw e;
            }
            // Drops all idle connections: a stale one means that the daemon restarted or this
            // machine slept, so they are dead too.
            wire.forgetIdleConnections();
            if (!request.isReading() || !(e.failure() instanceof Failure.ConnectionLost)) {
                throw e;
            }
            progress = new CallProgress();
            return once(wire, limit);
        }
    }

    /// Returns whether the server has closed the connection during the TLS handshake. Incus does so
    /// after three seconds, which a JVM's first handshake can exceed on a busy computer.
    private boolean isHandshakeCut(ClientException failed) {
        return !progress.isSent()
                && failed.failure() instanceof Failure.ConnectionLost
                && failed.getCause() instanceof SSLHandshakeException;
    }

    private T once(HttpClients wire, Duration limit) {
        if (Thread.currentThread().isInterrupted()) {
            throw failed(new Failure.Interrupted(), new InterruptedException("before sending"));
        }
        var client = request.isReading() ? wire.client(endpoint) : wire.clientForChanges(endpoint);
        var call =
                client.newCall(
                        request.at(endpoint)
                                .tag(CallProgress.class, progress)
                                .tag(
                                        Timeouts.class,
                                        request.isSlowListing()
                                                ? timeouts.patient(limit)
                                                : timeouts)
                                .build());
        // A new session starts a shell on the host, which says nothing about the server's speed.
        var allowed =
                wire.route().isSocketBySsh(endpoint) ? limit.plus(SshTunnel.SESSION_TIME) : limit;
        call.timeout().timeout(HttpClients.milliseconds(allowed), TimeUnit.MILLISECONDS);
        var answer = new CompletableFuture<T>();
        call.enqueue(new Reader(answer));
        try {
            if (request.isSlowListing() && !endsWhileServerAnswers(answer, wire)) {
                call.cancel();
                throw failed(new Failure.NoAnswer(), new TimeoutException("the server is silent"));
            }
            return answer.get();
        } catch (InterruptedException e) {
            call.cancel();
            Thread.currentThread().interrupt();
            throw failed(new Failure.Interrupted(), e);
        } catch (ExecutionException e) {
            throw wire.isClosed() ? failed(new Failure.Interrupted(), e) : explained(e, wire);
        }
    }

    /// Waits for a slow listing, and tells a busy server from a hung one by asking for `/1.0`.
    private boolean endsWhileServerAnswers(Future<T> answer, HttpClients wire)
            throws InterruptedException, ExecutionException {
        while (true) {
            try {
                answer.get(timeouts.read().toMillis() / 2, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException slow) {
                if (!serverAnswers(wire) && !Thread.currentThread().isInterrupted()) {
                    return answer.isDone();
                }
            }
        }
    }

    private boolean serverAnswers(HttpClients wire) {
        try {
            var _ =
                    new Exchange<>(endpoint, ApiRequest.root("GET"), timeouts, AnswerReader::read)
                            .run(wire, timeouts.total());
            return true;
        } catch (ClientException silent) {
            return false;
        }
    }

    private RuntimeException explained(ExecutionException fault, HttpClients wire) {
        return switch (fault.getCause()) {
            case ClientException e -> e;
            case IOException e -> failed(wire.explain(e, endpoint, progress), e);
            case null, default -> new IllegalStateException(request + " at " + endpoint, fault);
        };
    }

    private ClientException failed(Failure failure, Throwable cause) {
        return new ClientException(failure, endpoint, request.toString(), cause);
    }

    /// Reads the whole answer on the thread of the call, where the time limits apply.
    private final class Reader implements Callback {
        private final CompletableFuture<T> answer;

        Reader(CompletableFuture<T> answer) {
            this.answer = answer;
        }

        @Override
        public void onFailure(Call call, IOException fault) {
            answer.completeExceptionally(fault);
        }

        @Override
        public void onResponse(Call call, Response response) {
            try (response) {
                answer.complete(decoder.decode(new AnswerReader(endpoint, request), response));
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                answer.completeExceptionally(e);
            }
        }
    }
}
