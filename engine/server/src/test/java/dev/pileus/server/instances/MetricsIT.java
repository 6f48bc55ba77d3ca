package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.server.HttpsPeer;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.PemCertificates;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Scrapes one member through another, as each kind of caller.
@RealPileus
@RealContainers
class MetricsIT {
    private static final String OF_M2 = "/1.0/metrics?target=m2";
    private static final String LABELS = "{name=\"c1\",project=\"default\",type=\"container\"} ";
    private static final String RSS = "\nincus_memory_RSS_bytes\\S+ [1-9]";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void eachCallerReadsWhatItMay(PileusCluster cluster) {
        cluster.launch("c1", "m2", "-c", "limits.memory=64MiB", "-c", "limits.cpu=1");
        cluster.client("project", "create", "other");

        var scraper = scraper(cluster, List.of());
        assertThat(scraper.get(OF_M2).body())
                .contains(
                        "\nincus_memory_MemTotal_bytes" + LABELS + "67108864\n",
                        "\nincus_cpu_effective_total" + LABELS + "1\n",
                        "\nincus_network_receive_bytes_total{device=\"lo\",",
                        "\nincus_filesystem_size_bytes{",
                        "\nincus_uptime_seconds ")
                .endsWith("# EOF\n");
        // The kernel's memory.stat lags by up to two seconds, and reads as zeros until then.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(scraper.get(OF_M2).body()).containsPattern(RSS));
        assertThat(scraper.ask("GET", OF_M2, "", "User-Agent", "LXD 5.0.2").body())
                .contains("\nlxd_procs_total{")
                .doesNotContain("incus_");
        assertThat(scraper.get("/1.0/metrics").body()).contains("uptime").doesNotContain("\"c1\"");
        assertThat(scraper.get("/1.0/instances").status()).isEqualTo(403);

        var tenant = scraper(cluster, List.of("other"));
        assertThat(tenant.get(OF_M2).body()).isEqualTo("# EOF\n");
        assertThat(tenant.get(OF_M2 + "&project=default").status()).isEqualTo(403);

        var stranger = HttpsPeer.with(cluster.member("m1").hostAndPort(), identity());
        assertThat(stranger.get(OF_M2).status()).isEqualTo(403);
        cluster.client("config", "set", "core.metrics_authentication=false");
        assertThat(stranger.get(OF_M2).body()).contains(LABELS);
        cluster.client("config", "unset", "core.metrics_authentication");
    }

    /// Adds a metrics certificate, restricted to the projects if there are any.
    private static HttpsPeer scraper(PileusCluster cluster, List<String> projects) {
        var identity = identity();
        var entry =
                Map.of(
                        "type",
                        "metrics",
                        "name",
                        "scraper" + projects.size(),
                        "certificate",
                        PemCertificates.text(identity.chain()),
                        "restricted",
                        !projects.isEmpty(),
                        "projects",
                        projects);
        cluster.client(
                "query",
                "-X",
                "POST",
                "-d",
                Json.mapper().writeValueAsString(entry),
                "/1.0/certificates");
        return HttpsPeer.with(cluster.member("m1").hostAndPort(), identity);
    }

    private static ClientIdentity identity() {
        return new ClientCertificates(InstantSource.system(), new SecureRandom()).create("scraper");
    }
}
