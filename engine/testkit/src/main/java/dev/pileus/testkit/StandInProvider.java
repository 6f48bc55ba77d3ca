package dev.pileus.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.pileus.api.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stands in for an identity provider on loopback. Like [RealProvider] it rotates refresh tokens,
/// and ends the login if one is used twice. Access tokens last five minutes. Thread-safe.
public final class StandInProvider implements AutoCloseable {
    public static final String CODE = "WDJB-MJHT";

    /// The start of every token.
    public static final String SECRET = "s3cret-";

    private final HttpServer server;
    private final List<Map<String, String>> forms = new ArrayList<>();
    private final Set<String> valid = new HashSet<>();
    private final Map<String, Reply> overrides = new HashMap<>();
    private String deviceError = "authorization_pending";
    private int issued;

    private record Reply(int status, String body) {}

    private StandInProvider(HttpServer server) {
        this.server = server;
    }

    public static StandInProvider start() {
        try {
            var provider =
                    new StandInProvider(
                            HttpServer.create(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
            provider.server.createContext("/", provider::handle);
            provider.server.start();
            return provider;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /// Returns the headers with which Incus names this provider in a 401.
    public Map<String, String> incusHeaders() {
        return Map.of(
                "X-Incus-OIDC-issuer",
                issuer(),
                "X-Incus-OIDC-clientid",
                "incus",
                "X-Incus-OIDC-audience",
                "incus");
    }

    /// Confirms the pending login, or else the next one.
    public synchronized void approve() {
        deviceError = "";
    }

    public synchronized void deny() {
        deviceError = "access_denied";
    }

    public synchronized void revokeAll() {
        valid.clear();
    }

    public synchronized void expireAccessTokens() {
        valid.removeIf(token -> token.startsWith("Bearer "));
    }

    /// Returns whether an `Authorization` header holds a valid access token.
    public synchronized boolean accepts(@Nullable String header) {
        return valid.contains(header);
    }

    /// Replaces the next answer at a path: `/device`, `/token`, `/revoke` or that of the metadata.
    public synchronized void answerOnce(String path, int status, String body) {
        overrides.put(path, new Reply(status, body));
    }

    /// Returns the values that were posted in a form field.
    public synchronized List<String> received(String field) {
        return forms.stream().flatMap(form -> Stream.ofNullable(form.get(field))).toList();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var fields =
                    Stream.of(form.split("&", -1))
                            .map(field -> field.split("=", 2))
                            .filter(pair -> pair.length == 2)
                            .collect(
                                    Collectors.toMap(
                                            pair -> pair[0],
                                            pair ->
                                                    URLDecoder.decode(
                                                            pair[1], StandardCharsets.UTF_8)));
            forms.add(fields);
            var path = exchange.getRequestURI().getPath();
            var reply =
                    Optional.ofNullable(overrides.remove(path))
                            .orElseGet(() -> answer(path, fields));
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
        }
    }

    private Reply answer(String path, Map<String, String> form) {
        return switch (path) {
            case "/device" ->
                    json(
                            200,
                            Map.of(
                                    "device_code",
                                    SECRET + "device",
                                    "user_code",
                                    CODE,
                                    "verification_uri",
                                    issuer() + "/verify",
                                    "expires_in",
                                    600,
                                    "interval",
                                    1));
            case "/token" -> token(form);
            case "/revoke" -> {
                valid.remove(form.get("token"));
                yield new Reply(200, "");
            }
            default ->
                    json(
                            200,
                            Map.of(
                                    "issuer",
                                    issuer(),
                                    "device_authorization_endpoint",
                                    issuer() + "/device",
                                    "token_endpoint",
                                    issuer() + "/token",
                                    "revocation_endpoint",
                                    issuer() + "/revoke"));
        };
    }

    private Reply token(Map<String, String> form) {
        if (form.containsKey("device_code")) {
            var error = deviceError;
            deviceError = "authorization_pending";
            if (!error.isEmpty()) {
                return json(400, Map.of("error", error));
            }
        } else if (!valid.remove(form.get("refresh_token"))) {
            revokeAll();
            return json(400, Map.of("error", "invalid_grant"));
        }
        issued++;
        var access = SECRET + "access" + issued;
        var refresh = SECRET + "refresh" + issued;
        valid.addAll(List.of("Bearer " + access, refresh));
        return json(
                200,
                Map.of(
                        "access_token",
                        access,
                        "refresh_token",
                        refresh,
                        "token_type",
                        "Bearer",
                        "expires_in",
                        300));
    }

    private static Reply json(int status, Map<String, Object> body) {
        return new Reply(status, Json.mapper().writeValueAsString(body));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
