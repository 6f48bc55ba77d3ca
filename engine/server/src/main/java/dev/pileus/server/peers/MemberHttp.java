package dev.pileus.server.peers;

import dev.pileus.trust.ServerTrust;
import java.net.http.HttpClient;
import java.time.Duration;

/// Provides the JDK's HTTP client for requests to other members. Unlike the project's own client,
/// it neither buffers nor interprets bodies. Thread-safe.
final class MemberHttp {
    private static final Duration CONNECT = Duration.ofSeconds(3);

    private final MemberTls tls;
    private HttpClient client;
    private ServerTrust trust;

    MemberHttp(MemberTls tls) {
        this.tls = tls;
        this.trust = tls.trust();
        this.client = open(tls);
    }

    /// Returns the client, recreating it if the accepted cluster certificates have changed.
    synchronized HttpClient current() {
        var now = tls.trust();
        if (!trust.equals(now)) {
            trust = now;
            client = open(tls);
        }
        return client;
    }

    private static HttpClient open(MemberTls tls) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT)
                .sslContext(tls.context())
                .build();
    }
}
