package dev.pileus.model.history.usage;

import dev.pileus.api.Json;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.connections.Route;
import java.io.IOException;
import java.net.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import okhttp3.FormBody;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Queries a Prometheus. It shares no connection or thread with the cluster's client, so a hanging
/// Prometheus delays only its caller. All queries block. Thread-safe.
public final class PrometheusClient {
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// The most bytes that are read of an answer, which usually has less than 100 kB.
    private static final long LONGEST_ANSWER = 4 << 20;

    private final HttpUrl address;
    private final OkHttpClient http;

    /// Creates a client without connecting.
    ///
    /// @param address see [PrometheusSetting#isAddress]
    /// @param route that of the cluster, whose proxy is used but not its ssh
    public PrometheusClient(String address, Route route, Duration timeout) {
        this.address = HttpUrl.get(address);
        var proxy =
                switch (route) {
                    case Route.Proxy(var url) -> new ProxySettings(url, "");
                    case Route.Direct _ -> ProxySettings.NONE;
                    default -> ProxySettings.ofThisProcess();
                };
        var direct =
                new OkHttpClient.Builder()
                        .proxy(Proxy.NO_PROXY)
                        .followRedirects(false)
                        .readTimeout(timeout)
                        .callTimeout(timeout)
                        .build();
        var host = HostAddress.tryParse(this.address.host());
        http = host.filter(proxy::appliesTo).isPresent() ? proxy.route(direct) : direct;
    }

    /// Returns the names of the jobs that now scrape members of a cluster, sorted.
    public List<String> jobs(ClusterImage image) throws IOException {
        return ask("query", new FormBody.Builder().add("query", UsageQuery.jobs(image)))
                .valueStream()
                .map(series -> series.path("metric").path("job").asString(""))
                .sorted()
                .toList();
    }

    /// Returns the usage of an instance, or the sum of the instances on a member.
    public UsageHistory usage(
            ClusterImage image, String job, Subject subject, UsageRange range, Instant now)
            throws IOException {
        var end = now.truncatedTo(ChronoUnit.SECONDS);
        var form =
                new FormBody.Builder()
                        .add("query", UsageQuery.usage(image, job, subject, range))
                        .add("start", end.minus(range.span).toString())
                        .add("end", end.toString())
                        .add("step", range.step.toSeconds() + "s");
        var values = new TreeMap<Long, Map<Figure, Double>>();
        try {
            for (var series : ask("query_range", form)) {
                var figure =
                        Figure.valueOf(series.path("metric").path(UsageQuery.FIGURE).asString(""));
                for (var point : series.path("values")) {
                    var text = point.path(1).asString("");
                    if (!text.matches("NaN|[+-]Inf")) {
                        values.computeIfAbsent(point.path(0).asLong(), _ -> new HashMap<>())
                                .put(figure, Math.max(0, Double.parseDouble(text)));
                    }
                }
            }
        } catch (IllegalArgumentException | JacksonException foreign) {
            throw new IOException(foreign.getMessage(), foreign);
        }
        var samples =
                values.entrySet().stream()
                        .map(one ->
                                new UsageSample(
                                        Instant.ofEpochSecond(one.getKey()), one.getValue()))
                        .toList();
        return new UsageHistory(samples, range.span, range.step, end);
    }

    private JsonNode ask(String route, FormBody.Builder form) throws IOException {
        var request =
                new Request.Builder()
                        .url(address.newBuilder().addPathSegments("api/v1/" + route).build())
                        .header("Connection", "close")
                        .post(form.build());
        try (var response = http.newCall(request.build()).execute()) {
            var status = "HTTP " + response.code();
            try {
                var answer = Json.mapper().readTree(response.peekBody(LONGEST_ANSWER).string());
                if (!answer.path("status").asString("").equals("success")) {
                    throw new IOException(answer.path("error").asString(status));
                }
                return answer.path("data").path("result");
            } catch (JacksonException notJson) {
                throw new IOException(status, notJson);
            }
        }
    }
}
