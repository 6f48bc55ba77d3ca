package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.connections.Route;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrometheusClientTest {
    private static final Subject WEB = new Entity.Instance("default", "web");

    private static final Instant END = Instant.ofEpochSecond(1798664493);

    /// An answer of Prometheus 2.42, without the second point of the memory.
    private static final String RECORDED =
            """
            {"status":"success","data":{"resultType":"matrix","result":[
            {"metric":{"figure":"CPU"},"values":[[1798664463,"0"],
            [1798664478,"0.01290972222222222"],[1798664493,"0.022670555555555555"]]},
            {"metric":{"figure":"MEMORY"},"values":[[1798664463,"647168"],
            [1798664493,"494250.6666666667"]]}]}}
            """;

    private static final String REFUSED =
            """
            {"status":"error","errorType":"bad_data",
            "error":"exceeded maximum resolution of 11,000 points per timeseries."}
            """;

    private final ClusterImage image = Scene.of(Software.INCUS_NEWEST, "m1", "m2").image();
    private final MockWebServer server = new MockWebServer();

    @BeforeEach
    void start() throws IOException {
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void drawsMissingPointsAsGaps() throws IOException {
        answer(200, RECORDED);

        var history = usage("job", WEB);

        var lines = history.curves(List.of(Figure.CPU, Figure.MEMORY, Figure.READ)).lines();
        assertThat(lines).containsOnlyKeys(Figure.CPU, Figure.MEMORY);
        assertThat(lines.get(Figure.CPU)).hasSize(1);
        assertThat(lines.get(Figure.MEMORY)).hasSize(2);
        assertThat(history.current(Figure.MEMORY)).hasValue(494250.6666666667);
    }

    @Test
    void takesNaNForUnknown() throws IOException {
        answer(200, RECORDED.replace("0.022670555555555555", "NaN"));

        assertThat(usage("job", WEB).current(Figure.CPU)).isEmpty();
    }

    @Test
    void confinesEverySeriesToTheJobAndTheMembers() throws Exception {
        answer(200, RECORDED);

        usage("a\"b\\", new Entity.Instance("p\n", "web"));

        var selectors = asked().split("\\{", -1);
        assertThat(List.of(selectors).subList(1, selectors.length))
                .hasSize(24)
                .allSatisfy(one ->
                        assertThat(one)
                                .startsWith("job=\"a\\\"b\\\\\",instance=~\"")
                                .contains("Qm1", "Qm2", "project=\"p\\n\",name=\"web\""));
    }

    @Test
    void asksForAMemberOnlyItsOwnTarget() throws Exception {
        answer(200, RECORDED);

        usage("job", new Entity.Member("m2"));

        assertThat(asked()).contains("Qm2", "lxd_", "incus_").doesNotContain("Qm1", "name=");
    }

    @Test
    void reportsRefusalsAndOtherServers() {
        answer(400, REFUSED);
        assertThatIOException().isThrownBy(() -> usage("job", WEB)).withMessageContaining("11,000");
        answer(401, "Unauthorized\n");
        assertThatIOException().isThrownBy(() -> usage("job", WEB)).withMessage("HTTP 401");
        answer(200, "{}");
        assertThatIOException().isThrownBy(() -> usage("job", WEB)).withMessage("HTTP 200");
    }

    @Test
    void givesUpOnAHangingPrometheus() throws IOException {
        try (var hanging = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var client = client(hanging.getLocalPort(), Duration.ofMillis(200));

            assertThatIOException()
                    .isThrownBy(() -> client.jobs(image))
                    .isInstanceOf(InterruptedIOException.class);
        }
    }

    private UsageHistory usage(String job, Subject subject) throws IOException {
        return client(server.getPort(), Duration.ofMinutes(1))
                .usage(image, job, subject, UsageRange.HOUR, END);
    }

    private static PrometheusClient client(int port, Duration timeout) {
        return new PrometheusClient("http://127.0.0.1:" + port, Route.DIRECT, timeout);
    }

    private void answer(int status, String body) {
        server.enqueue(new MockResponse.Builder().code(status).body(body).build());
    }

    private String asked() throws InterruptedException {
        var body = Objects.requireNonNull(server.takeRequest().getBody());
        return URLDecoder.decode(body.utf8(), StandardCharsets.UTF_8);
    }
}
