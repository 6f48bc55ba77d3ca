package dev.pileus.domain.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.instances.power.HostedInstance;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MetricsServiceTest {
    private static final Caller ADMIN = Caller.local("root");
    private static final Caller TENANT =
            new Caller("f", "tls", "a", new Trust.Restricted(Set.of("p1")));

    private Instant now = Instant.EPOCH;
    private Set<String> running = Set.of("p1_c", "p2_c");
    private double bytes = 12_000_000_000.0;

    private final MetricsService service =
            new MetricsService(
                    () -> List.of(instance("p1"), instance("p2"), instance("stopped")),
                    new FakeMetrics(),
                    () -> List.of(Sample.of(Metric.WARNINGS, 2)),
                    () -> now);

    @Test
    void writesEachFamilyOnceWithEscapedLabels() throws IOException {
        assertThat(text(ADMIN, ""))
                .startsWith(
                        """
                        # HELP lxd_network_receive_bytes_total Bytes received.
                        # TYPE lxd_network_receive_bytes_total counter
                        lxd_network_receive_bytes_total{device="a\\"b",name="c",project="p1",type="container"} 12000000000
                        lxd_network_receive_bytes_total{device="a\\"b",name="c",project="p2",type="container"} 12000000000
                        """)
                .doesNotContain("stopped")
                .endsWith("lxd_warnings_total 2\n# EOF\n");
    }

    @Test
    void showsARestrictedCallerOnlyItsProjects() throws IOException {
        assertThat(text(TENANT, "")).contains("p1").doesNotContain("p2", "warnings");
        assertThat(text(ADMIN, "p2")).contains("p2", "warnings").doesNotContain("p1");
        assertThatThrownBy(() -> text(TENANT, "p2")).hasMessageContaining("not authorized");
        assertThatThrownBy(() -> text(Caller.stranger("a"), ""))
                .hasMessageContaining("not authorized");
    }

    @Test
    void measuresAgainAfterEightSecondsOrWhenInstancesChange() throws IOException {
        var first = text(ADMIN, "");
        bytes = 7;
        assertThat(text(ADMIN, "")).isEqualTo(first);
        now = now.plusSeconds(8);
        assertThat(text(ADMIN, "")).contains("} 7\n", "lxd_uptime_seconds 8\n");
        running = Set.of("p1_c");
        assertThat(text(ADMIN, "")).doesNotContain("p2");
    }

    private String text(Caller caller, String project) throws IOException {
        var text = new StringBuilder();
        service.report(caller, project).writeTo(text, "lxd");
        return text.toString();
    }

    private static HostedInstance instance(String project) {
        return new HostedInstance(1, 1, project, "c", project + "_c", "", Path.of("/"), Map.of());
    }

    private final class FakeMetrics implements InstanceMetrics {
        @Override
        public Set<String> running() {
            return running;
        }

        @Override
        public List<Sample> measure(String handle, Path rootfs) {
            return List.of(new Sample(Metric.RECEIVE_BYTES, Map.of("device", "a\"b"), bytes));
        }
    }
}
