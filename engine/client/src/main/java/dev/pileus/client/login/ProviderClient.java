package dev.pileus.client.login;

import dev.pileus.api.Json;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Sends requests to identity providers, which the system's authorities must vouch for. Follows no
/// redirect and repeats nothing: a refresh token may work only once. Thread-safe.
public final class ProviderClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int BODY_LIMIT = 1 << 20;
    private static final long DEFAULT_LIFETIME_SECONDS = 300;
    private static final Set<String> TEMPORARY =
            Set.of("", "server_error", "temporarily_unavailable", "slow_down");

    private final Routing routing;

    /// Chooses the ways to a provider.
    public interface Routing {
        /// Returns the clients to try in order: the direct one, or those derived from it.
        List<OkHttpClient> to(HttpUrl url, OkHttpClient direct);
    }

    /// A provider's response.
    ///
    /// @param problem describes an error, without the secrets of the request
    record Reply(int status, JsonNode body, String problem) {
        String text(String key) {
            return body.path(key).asString("");
        }

        Duration seconds(String key, long otherwise) {
            long seconds = body.path(key).asLong(0);
            return Duration.ofSeconds(
                    seconds > 0 ? Math.min(seconds, Integer.MAX_VALUE) : otherwise);
        }

        boolean isSuccess() {
            return status / 100 == 2 && text("error").isEmpty();
        }

        /// Returns whether the provider itself has refused for good, unlike a gateway or a limit.
        boolean isRefusal() {
            return Set.of(400, 401, 403).contains(status) && !TEMPORARY.contains(text("error"));
        }

        /// Returns this reply if it is a success.
        ///
        /// @param refused what a refusal means
        Reply orThrow(LoginProblem refused) throws OidcException {
            if (!isSuccess()) {
                throw (isRefusal() ? refused : LoginProblem.PROVIDER_UNAVAILABLE).because(problem);
            }
            return this;
        }

        /// Reads a token response. A provider that does not rotate omits the refresh token.
        StoredLogin.Tokens tokens(Instant asked, String formerRefresh) throws OidcException {
            var access = text("access_token");
            if (access.isBlank() || !StoredLogin.fitsHeader(access)) {
                throw LoginProblem.PROVIDER_UNAVAILABLE.because("it has sent no access token");
            }
            var refresh = text("refresh_token");
            return new StoredLogin.Tokens(
                    access,
                    refresh.isEmpty() ? formerRefresh : refresh,
                    asked,
                    asked.plus(seconds("expires_in", DEFAULT_LIFETIME_SECONDS)));
        }

        @Override
        public String toString() {
            return problem;
        }
    }

    public ProviderClient(Routing routing) {
        this.routing = routing;
    }

    /// Reads an issuer's metadata, which must name the same issuer.
    Reply discover(String issuer) throws OidcException {
        var base = issuer.replaceFirst("/$", "");
        var reply =
                send(
                                new Request.Builder()
                                        .url(secure(base + "/.well-known/openid-configuration")),
                                List.of())
                        .orThrow(LoginProblem.PROVIDER_UNAVAILABLE);
        if (!reply.text("issuer").replaceFirst("/$", "").equals(base)) {
            throw LoginProblem.DENIED.because(
                    issuer + " names another issuer: " + reply.text("issuer"));
        }
        return reply;
    }

    /// Posts a form without its empty fields.
    Reply post(String url, Map<String, String> fields) throws OidcException {
        var form = new FormBody.Builder();
        fields.forEach((name, value) -> {
            if (!value.isEmpty()) {
                form.add(name, value);
            }
        });
        var secrets =
                Stream.of("token", "refresh_token", "device_code")
                        .map(name -> fields.getOrDefault(name, ""))
                        .filter(secret -> !secret.isEmpty())
                        .toList();
        return send(new Request.Builder().url(secure(url)).post(form.build()), secrets);
    }

    /// Parses an address, which must use HTTPS unless it is on this computer.
    static HttpUrl secure(String address) throws OidcException {
        var url = HttpUrl.parse(address);
        if (url == null
                || !(url.isHttps() || url.host().matches("localhost|127\\.0\\.0\\.1|::1"))) {
            throw LoginProblem.DENIED.because("not an HTTPS address: " + address);
        }
        return url;
    }

    private Reply send(Request.Builder builder, List<String> secrets) throws OidcException {
        var request =
                builder.header("Accept", "application/json").header("Connection", "close").build();
        try (var response = execute(request)) {
            var body = json(response.peekBody(BODY_LIMIT).bytes());
            var problem =
                    "%s: HTTP %d %s %s"
                            .formatted(
                                    request.url().host(),
                                    response.code(),
                                    body.path("error").asString(""),
                                    body.path("error_description").asString(""));
            for (var secret : secrets) {
                problem = problem.replace(secret, "***");
            }
            return new Reply(response.code(), body, problem.strip());
        } catch (IOException failed) {
            throw LoginProblem.PROVIDER_UNAVAILABLE.because(
                    request.url().host() + ": " + failed.getMessage());
        }
    }

    /// Takes the next way only if no connection was made, so that nothing is sent twice.
    private Response execute(Request request) throws IOException {
        var connected = new AtomicBoolean();
        var watched =
                direct().addNetworkInterceptor(chain -> {
                    connected.set(true);
                    return chain.proceed(chain.request());
                });
        var failures = new StringJoiner("; ");
        for (var client : routing.to(request.url(), watched.build())) {
            try {
                return client.newCall(request).execute();
            } catch (IOException failed) {
                if (connected.get()) {
                    throw failed;
                }
                failures.add(failed.getMessage());
            }
        }
        throw new IOException(failures.toString());
    }

    private static OkHttpClient.Builder direct() {
        var trust = ServerTrust.authorities();
        return new OkHttpClient.Builder()
                .sslSocketFactory(trust.socketFactory(new KeyManager[0]), trust.trustManager())
                .followRedirects(false)
                .retryOnConnectionFailure(false)
                .readTimeout(TIMEOUT)
                .callTimeout(TIMEOUT);
    }

    private static JsonNode json(byte[] body) {
        try {
            return Json.mapper().readTree(body);
        } catch (JacksonException errorPage) {
            return Json.mapper().createObjectNode();
        }
    }
}
