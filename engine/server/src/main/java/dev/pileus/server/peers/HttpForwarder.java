package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersService;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.ForwardedCaller;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.JsonCodec;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.Tunnel;
import dev.pileus.server.http.Tunnel.TunnelHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proxies requests to another member, streaming the bodies unchanged. Thread-safe.
public final class HttpForwarder implements Forwarder {
    /// Headers that apply to a single connection and are not forwarded.
    private static final Set<String> HOP_BY_HOP =
            Set.of(
                    "connection",
                    "content-length",
                    "expect",
                    "host",
                    "keep-alive",
                    "te",
                    "trailer",
                    "transfer-encoding",
                    "upgrade");

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// How long the other member may take to accept a protocol upgrade. It leaves time to mount the
    /// volume of a stopped instance, which precedes an SFTP session.
    private static final Duration UPGRADED_WITHIN = Duration.ofMinutes(2);

    private final MembersService members;
    private final MemberHttp http;
    private final MemberTls tls;
    private final EventSources eventSources;

    public HttpForwarder(MembersService members, ClusterPeers peers, EventSources eventSources) {
        this.members = members;
        this.http = peers.http();
        this.tls = peers.tls();
        this.eventSources = eventSources;
    }

    @Override
    public ApiResponse forward(Request request, String name) {
        var member = online(name);
        if (!request.method().equals("GET")) {
            requireHeard(member);
        }
        return relay(request, member);
    }

    @Override
    public ApiResponse commission(Request request, String name, String path, Object document) {
        var member = online(name);
        requireHeard(member);
        var commission =
                HttpRequest.newBuilder(MemberUris.of("https", member.address(), path))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(JsonCodec.text(document)));
        ForwardedCaller.headers(request.caller()).forEach(commission::header);
        return send(commission.build(), member);
    }

    private Member online(String name) {
        var member = members.member(name);
        if (!members.isOnline(member)) {
            throw gone(member.name());
        }
        return member;
    }

    /// Waits for the member's event stream, and fails with 500 if it does not connect. Without it,
    /// clients would miss the end of an operation that the forwarded request starts.
    private void requireHeard(Member member) {
        try {
            if (!eventSources.awaits(member.address())) {
                throw gone(member.name());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw gone(member.name());
        }
    }

    private ApiResponse relay(Request request, Member member) {
        if (request.header("Upgrade").equalsIgnoreCase("websocket")) {
            var uri = MemberUris.of("wss", member.address(), request.uri().toString());
            var headers = ForwardedCaller.headers(request.caller());
            return new ApiResponse.Socket(
                    SocketRelay.to(http.current(), member.name(), uri, headers));
        }
        if (!request.header("Upgrade").isEmpty()) {
            return tunnel(request, member);
        }
        return send(copy(request, member), member);
    }

    private ApiResponse send(HttpRequest request, Member member) {
        try {
            var answer = await(request, member);
            return new ApiResponse.Stream(
                    answer.statusCode(),
                    headers(answer),
                    output -> {
                        try (var body = answer.body()) {
                            body.transferTo(output);
                        } catch (IOException e) {
                            throw new IOException(
                                    "cluster member at %s: %s"
                                            .formatted(
                                                    request.uri().getAuthority(), e.getMessage()),
                                    e);
                        }
                    });
        } catch (IOException e) {
            throw gone(member.name());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw gone(member.name());
        }
    }

    /// Waits for the response without a timeout, as some take long, but fails if the member goes
    /// offline.
    private HttpResponse<InputStream> await(HttpRequest request, Member member)
            throws IOException, InterruptedException {
        var answer = http.current().sendAsync(request, BodyHandlers.ofInputStream());
        while (true) {
            try {
                return answer.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (!members.isOnline(member)) {
                    answer.cancel(true);
                    throw new IOException("member %s is silent".formatted(member.name()), e);
                }
            } catch (ExecutionException e) {
                throw new IOException(e.getCause());
            }
        }
    }

    private ApiResponse tunnel(Request request, Member member) {
        var protocol = request.header("Upgrade");
        if (!protocol.matches("[A-Za-z0-9./-]+")) {
            throw new ApiException(400, "Missing or invalid upgrade header");
        }
        try {
            var headers = ForwardedCaller.headers(request.caller());
            var uri = request.uri().toASCIIString();
            var stream =
                    MemberStream.open(
                            tls, member.address(), uri, protocol, headers, UPGRADED_WITHIN);
            return new ApiResponse.Upgrade(protocol, new TunnelRelay(stream));
        } catch (IOException e) {
            throw gone(member.name());
        }
    }

    private static HttpRequest copy(Request request, Member member) {
        var copy =
                HttpRequest.newBuilder(
                                MemberUris.of("https", member.address(), request.uri().toString()))
                        .method(request.method(), body(request));
        for (var header : request.headers()) {
            if (!HOP_BY_HOP.contains(header.getKey().toLowerCase(Locale.ROOT))
                    && !ForwardedCaller.isHeader(header.getKey())) {
                copy.header(header.getKey(), header.getValue());
                if (header.getValue().chars().anyMatch(code -> code > '~')) {
                    copy.header(
                            header.getKey() + Request.ESCAPED,
                            URLEncoder.encode(header.getValue(), StandardCharsets.ISO_8859_1));
                }
            }
        }
        ForwardedCaller.headers(request.caller()).forEach(copy::header);
        return copy.build();
    }

    private static BodyPublisher body(Request request) {
        var none =
                request.header("Content-Length").isEmpty()
                        && request.header("Transfer-Encoding").isEmpty();
        return none ? BodyPublishers.noBody() : BodyPublishers.ofInputStream(request::body);
    }

    private static Map<String, String> headers(HttpResponse<InputStream> answer) {
        var headers = new TreeMap<String, String>();
        answer.headers()
                .map()
                .forEach((name, values) -> {
                    if (!HOP_BY_HOP.contains(name.toLowerCase(Locale.ROOT))) {
                        headers.put(name, values.getFirst());
                    }
                });
        if (answer.request().method().equals("HEAD")) { // there is no body to count
            answer.headers()
                    .firstValue("Content-Length")
                    .ifPresent(length -> headers.put("Content-Length", length));
        }
        return headers;
    }

    /// Returns the error for a member that does not answer. It begins with the words of Incus, on
    /// which scripts match.
    static ApiException gone(String member) {
        return new ApiException(
                500,
                "Missing event connection with target cluster member \"%s\"".formatted(member));
    }

    /// Relays raw bytes between a client's upgraded connection and one to another member. When
    /// either closes, the other is closed too.
    record TunnelRelay(MemberStream far) implements TunnelHandler {
        private static final Logger LOG = LoggerFactory.getLogger(TunnelRelay.class);

        /// The idle timeout of a relayed connection; deliberately long, since the other member
        /// enforces its own.
        private static final Duration IDLE_TIMEOUT = Duration.ofDays(1);

        @Override
        public void take(Tunnel near) {
            near.allowSilence(IDLE_TIMEOUT);
            var back = Thread.ofVirtual().start(() -> carry(far.in(), near.out(), near));
            carry(near.in(), far.out(), near);
            LOG.debug("A relay ends, its way back alive: {}", back.isAlive());
        }

        private void carry(InputStream from, OutputStream to, Tunnel near) {
            try (near;
                    far) {
                var buffer = new byte[1 << 16];
                for (var count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                    to.write(buffer, 0, count);
                    to.flush();
                }
            } catch (IOException e) {
                LOG.debug("A relay is broken: {}", e.getMessage());
            }
        }
    }
}
