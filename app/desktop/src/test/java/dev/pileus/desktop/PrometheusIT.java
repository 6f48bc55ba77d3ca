package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.connections.Route;
import dev.pileus.model.history.usage.PrometheusClient;
import dev.pileus.model.history.usage.PrometheusSetting;
import dev.pileus.model.history.usage.ScrapeConfig;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageRange;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.FreePorts;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealPrometheus;
import dev.pileus.testkit.RunningCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A real Prometheus scrapes a cluster as the window instructs, and the charts follow an instance.
@RealIncus6
@RealPileus
@RealPrometheus
@RealContainers
@ExtendWith(Desktop.class)
class PrometheusIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Subject WEB = new Entity.Instance("default", "web");
    private static final String JOB = "our \"cluster\"";
    private static final String WORK =
            "busybox ip link add eth9 type bridge; i=0; while [ $i -lt 300000 ]; do i=$((i+1)); done";

    private final int port = FreePorts.free();
    private final String address = "http://127.0.0.1:" + port;
    private final PrometheusClient client = new PrometheusClient(address, Route.DIRECT, PATIENCE);

    @TempDir private Path settings;
    @TempDir private Path folder;

    @Test
    void followsAnInstanceOnIncus6(Incus6Cluster incus) throws Exception {
        followsAnInstance(incus);
    }

    @Test
    void followsAnInstanceOnPileus(PileusCluster pileus) throws Exception {
        followsAnInstance(pileus);
    }

    private void followsAnInstance(RealCluster cluster) throws Exception {
        cluster.launch("web", "m2", "-c", "limits.memory=64MiB", "-c", "limits.cpu=1");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"));
            var product = window.image().server().product().name().toLowerCase(Locale.ROOT);
            window.click("#nav-instances");
            Desktop.act(() -> window.console().shell().views().openPage(WEB, "usage"));
            window.click("#usage-setup");
            window.type("#prometheus-job", JOB);
            try (var prometheus = startAsInstructed(window, cluster)) {
                prometheus.awaitOutput("Server is ready to receive web requests");
                patiently().until(() -> client.jobs(window.image()), List.of(JOB)::equals);
                window.type("#prometheus-address", address);
                window.type("#prometheus-job", "another");
                window.click("#wizard-next");
                window.awaitSaid("These jobs scrape the cluster");
                window.type("#prometheus-job", "");
                window.photograph("prometheus-setup-" + product);
                window.click("#wizard-next");
                window.awaitSaid("from Prometheus");
                assertThat(PrometheusSetting.read(PrometheusSetting.file(settings, window.image())))
                        .contains(new PrometheusSetting(address, JOB));

                moveAndRestart(window, cluster);

                window.click("#usage-day");
                window.click("#usage-hour");
                window.awaitSaid("moved");
                window.awaitSaid("of 64 MiB");
                window.photograph("prometheus-" + product);
            }
            goesOnWhileItHangs(window, cluster);
            window.click("#usage-setup");
            window.type("#prometheus-address", "");
            window.click("#wizard-next");
            patiently().until(() -> !window.shows("#usage-hour"));
            assertThat(PrometheusSetting.file(settings, window.image())).doesNotExist();
            window.photograph("usage-" + product);
            window.openTab("overview");
            window.awaitSaid("(before)");
            window.awaitSaid("none known on this computer");
            window.awaitSaid("Changed instance web");
            window.photograph("overview-" + product);
        }
    }

    /// Runs the commands of the dialog, and starts Prometheus with the configuration in it.
    private RunningCommand startAsInstructed(LiveConsole window, RealCluster cluster)
            throws IOException {
        var scrape = new ScrapeConfig(window.image());
        var shown = window.texts(".root", ".label.mono");
        Command.of("sh", "-c", "cd \"$0\" && " + starting(shown, "openssl"), folder.toString())
                .output();
        var trust = starting(shown, "incus").replace(" pileus-", " " + folder + "/pileus-");
        cluster.client(trust.substring("incus ".length()).split(" ", -1));
        Files.writeString(folder.resolve(scrape.certificateFile()), scrape.certificate());
        var yaml = starting(shown, "scrape_configs");
        var config = Files.writeString(folder.resolve("prometheus.yml"), yaml);
        assertThat(Command.of("promtool", "check", "config", config.toString()).output())
                .contains("SUCCESS");
        Files.writeString(config, yaml.replace("15s", "3s"));
        return RunningCommand.start(
                Command.of(
                        "prometheus",
                        "--config.file=" + config,
                        "--storage.tsdb.path=" + folder.resolve("data"),
                        "--web.listen-address=127.0.0.1:" + port));
    }

    private void moveAndRestart(LiveConsole window, RealCluster cluster) throws IOException {
        var first = new Entity.Member("m2");
        var second = new Entity.Member("m3");
        var before = awaitWork(window, cluster, first);
        var memory = usage(window, WEB, before).current(Figure.MEMORY);
        assertThat(memory.orElseThrow()).isBetween(1.0, 64.0 * 1024 * 1024);

        cluster.client("stop", "web", "--force");
        cluster.client("move", "web", "--target", "m3");
        cluster.client("start", "web");
        awaitWork(window, cluster, second);
        cluster.client("restart", "web", "--force");
        patiently().until(() -> query("sum(resets(incus_cpu_seconds_total[1h])) > 0"));
        patiently().until(() -> usage(window, first).current(Figure.MEMORY).isEmpty());

        var now = awaitWork(window, cluster, second);
        var followed = usage(window, WEB, now);
        assertThat(followed.current(Figure.MEMORY)).isPresent();
        assertThat(followed.current(Figure.CPU).orElseThrow()).isPositive().isLessThan(1);
        assertThat(followed.current(Figure.RECEIVED)).isPresent();
        assertThat(followed.samples().getFirst().at()).isBefore(before.plusSeconds(15));
        assertThat(usage(window, WEB, before).current(Figure.MEMORY)).isPresent();
        assertThat(usage(window, second, before).samples()).isEmpty();
        assertThat(usage(window, new Entity.Member("m1"), now).samples()).isEmpty();
        for (var range : UsageRange.values()) {
            assertThat(client.usage(window.image(), JOB, WEB, range, now).current(Figure.CPU))
                    .isPresent();
            assertThat(client.usage(window.image(), "another", WEB, range, now).samples())
                    .isEmpty();
        }
    }

    /// Keeps the instance busy until Prometheus has seen that on a member, and returns that time.
    private Instant awaitWork(LiveConsole window, RealCluster cluster, Subject member) {
        return patiently()
                .pollInterval(Duration.ofSeconds(3))
                .until(
                        () -> {
                            cluster.client("exec", "web", "--", "sh", "-c", WORK);
                            return usage(window, member);
                        },
                        history ->
                                history.current(Figure.CPU).orElse(0) > 0.002
                                        && history.current(Figure.MEMORY).isPresent()
                                        && history.current(Figure.SENT).isPresent())
                .to();
    }

    private void goesOnWhileItHangs(LiveConsole window, RealCluster cluster) throws IOException {
        try (var hanging = new ServerSocket(port, 5, InetAddress.getLoopbackAddress())) {
            hanging.setSoTimeout((int) PATIENCE.toMillis());
            window.click("#usage-week");
            try (var _ = hanging.accept()) {
                cluster.client("snapshot", "create", "web", "before");
                cluster.client("config", "set", "web", "limits.memory=96MiB");
                window.awaitSaid("of 96 MiB");
            }
        }
        window.awaitSaid("gave no figures");
        window.awaitSaid("read by this console");
        window.photograph("prometheus-dead");
    }

    private UsageHistory usage(LiveConsole window, Subject subject) throws IOException {
        return usage(window, subject, Instant.now());
    }

    private UsageHistory usage(LiveConsole window, Subject subject, Instant end)
            throws IOException {
        return client.usage(window.image(), JOB, subject, UsageRange.HOUR, end);
    }

    /// Returns whether a query has a result.
    private boolean query(String text) {
        var answer = Command.of("promtool", "query", "-o", "json", "instant", address, text);
        return !Json.mapper().readTree(answer.output()).isEmpty();
    }

    private static String starting(List<String> texts, String start) {
        return texts.stream().filter(text -> text.startsWith(start)).findFirst().orElseThrow();
    }

    private static ConditionFactory patiently() {
        return await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1));
    }
}
