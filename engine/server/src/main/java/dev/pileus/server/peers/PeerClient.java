package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.api.Envelope;
import dev.pileus.api.Json;
import dev.pileus.base.Retry;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.members.ClusterSettings;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.members.RemoteMember;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.PeerProtocol;
import dev.pileus.domain.peers.Peers;
import dev.pileus.server.http.ForwardedCaller;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/// Sends messages to other members over HTTPS, where [PeerRoutes] handles them.
public final class PeerClient implements Peers {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /// The timeout of the readiness probe; short, so that a waiting client learns of a hung member.
    private static final Duration GLANCE = Duration.ofSeconds(4);

    private final ClusterPeers cluster;
    private final Liveness liveness;
    private final ClusterSettings settings;

    public PeerClient(ClusterPeers cluster, Liveness liveness, ClusterSettings settings) {
        this.cluster = cluster;
        this.liveness = liveness;
        this.settings = settings;
    }

    @Override
    public List<Member> online() {
        var own = cluster.here().id();
        var threshold = settings.offlineThreshold();
        return cluster.database().read(MembersReader::all).stream()
                .filter(member -> member.id() != own)
                .filter(member -> member.phase() != MemberPhase.PENDING)
                .filter(member -> liveness.isOnline(member.id(), threshold))
                .filter(member -> !member.version().isAheadOfThisProgram())
                .toList();
    }

    @Override
    public boolean answers(RemoteMember member) {
        try {
            var question = HttpRequest.newBuilder(uri(member, "/internal/ready")).timeout(GLANCE);
            cluster.http().current().send(question.build(), BodyHandlers.discarding());
            return true;
        } catch (IOException | ApiException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Sends the message with the current caller's identity, which the other member authorizes.
    @Override
    public <A> A ask(RemoteMember member, Message<A> message) {
        var request =
                to(member, message)
                        .timeout(message.timeout())
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofByteArray(Json.mapper().writeValueAsBytes(message)));
        Caller.current()
                .ifPresent(caller -> ForwardedCaller.headers(caller).forEach(request::header));
        try {
            return answer(member, request.build(), message);
        } catch (IOException | JacksonException e) {
            throw new ApiException(
                    500, "failed to notify peer %s: %s".formatted(member.address(), reason(e)));
        } catch (InterruptedException e) {
            throw Interrupts.failure("Interrupted");
        }
    }

    private <A> A answer(RemoteMember member, HttpRequest request, Message<A> message)
            throws IOException, InterruptedException {
        try (var transfer = transfer(member, request, BodyHandlers.ofByteArray(), _ -> {})) {
            var answer = transfer.answer();
            var envelope = Json.mapper().readValue(answer.body(), Envelope.class);
            if (answer.statusCode() != OK) {
                throw new ApiException(answer.statusCode(), envelope.error());
            }
            return Json.mapper().treeToValue(envelope.metadata(), message.answer());
        }
    }

    /// Returns the exception's message, or a default: the JDK gives none for a refused connection.
    private static String reason(Exception fault) {
        return Objects.requireNonNullElse(fault.getMessage(), "nobody answers");
    }

    @Override
    public boolean fetch(RemoteMember member, Message<Message.Content> message, Reader reader) {
        var request = request(member, message).build();
        try (var transfer =
                transfer(member, request, BodyHandlers.ofInputStream(), PeerClient::giveUp)) {
            var answer = transfer.answer();
            try (var body = answer.body()) {
                return switch (answer.statusCode()) {
                    case OK -> {
                        reader.read(body);
                        yield true;
                    }
                    case NOT_FOUND -> false;
                    default ->
                            throw new ApiException(
                                    500,
                                    "Member \"%s\" answers with status %d"
                                            .formatted(member.name(), answer.statusCode()));
                };
            }
        } catch (IOException e) {
            throw new ApiException(
                    500, "Cannot copy from member \"%s\": %s".formatted(member.name(), reason(e)));
        } catch (InterruptedException e) {
            throw Interrupts.failure("Interrupted");
        }
    }

    @Override
    public <A> A send(RemoteMember member, Message<A> message, InputStream stream)
            throws IOException, InterruptedException {
        var request =
                request(member, message)
                        .header("Content-Type", "application/octet-stream")
                        .POST(BodyPublishers.ofInputStream(() -> stream))
                        .build();
        try {
            return answer(member, request, message);
        } catch (ApiException e) {
            throw new ApiException(e.status(), member.name() + ": " + e.text());
        } catch (IOException e) {
            throw new IOException(member.name() + ": " + reason(e), e);
        }
    }

    private <B> PeerTransfer<B> transfer(
            RemoteMember member, HttpRequest request, BodyHandler<B> handler, Consumer<B> end) {
        return new PeerTransfer<>(
                cluster.http().current().sendAsync(request, handler), () -> answers(member), end);
    }

    private static void giveUp(InputStream body) {
        try {
            body.close();
        } catch (IOException e) {
            // Ignores a failure to close the response body, which is being discarded anyway.
        }
    }

    /// Builds a request with the message in a header, for when the request or response body is a
    /// stream.
    private static HttpRequest.Builder request(RemoteMember member, Message<?> message) {
        var text = Json.mapper().writeValueAsString(message).getBytes(StandardCharsets.UTF_8);
        return to(member, message)
                .header(PeerRoutes.MESSAGE, Base64.getUrlEncoder().encodeToString(text));
    }

    private static HttpRequest.Builder to(RemoteMember member, Message<?> message) {
        var path = PeerRoutes.PATH + MessageHandlers.name(message.getClass());
        return HttpRequest.newBuilder(uri(member, path))
                .header(PeerRoutes.PROTOCOL, Integer.toString(PeerProtocol.VERSION));
    }

    private static URI uri(RemoteMember member, String path) {
        return MemberUris.of("https", member.address(), path);
    }

    /// An HTTP exchange that may take hours, and is aborted when the other member stops responding
    /// to probes because it hangs or is unreachable.
    ///
    /// @param <B> the type of the response body
    private static final class PeerTransfer<B> implements AutoCloseable {
        private static final Duration PERIOD = Duration.ofSeconds(5);

        /// The number of consecutive failed readiness probes that aborts a transfer; a single
        /// failure may be due to the transfer's own load.
        private static final int PATIENCE = 2;

        private final CompletableFuture<HttpResponse<B>> exchange;
        private final BooleanSupplier answers;
        private final Consumer<B> end;
        private volatile boolean silent;
        private final Thread watch;

        /// Starts probing the other member for as long as the HTTP exchange runs.
        ///
        /// @param answers probes whether the member responds
        /// @param end closes a response body that is still being read
        PeerTransfer(
                CompletableFuture<HttpResponse<B>> exchange,
                BooleanSupplier answers,
                Consumer<B> end) {
            this.exchange = exchange;
            this.answers = answers;
            this.end = end;
            this.watch = Thread.ofVirtual().name("peer-transfer").start(this::watch);
        }

        private void watch() {
            for (int missed = 0; missed < PATIENCE; ) {
                if (!Retry.pause(PERIOD)) {
                    return; // the transfer has ended
                }
                missed = answers.getAsBoolean() ? 0 : missed + 1;
            }
            silent = true;
            if (!exchange.cancel(true)) {
                end.accept(exchange.join().body());
            }
        }

        HttpResponse<B> answer() throws IOException, InterruptedException {
            try {
                return exchange.get();
            } catch (CancellationException | ExecutionException e) {
                if (silent) {
                    throw new InterruptedIOException("it no longer answers");
                }
                throw switch (e.getCause()) {
                    case IOException fault -> fault;
                    // Unwraps the IOException of a failure to read the request body.
                    case UncheckedIOException fault -> fault.getCause();
                    case null, default -> new IOException(e);
                };
            } catch (InterruptedException e) {
                exchange.cancel(true);
                throw e;
            }
        }

        @Override
        public void close() {
            watch.interrupt();
        }
    }
}
