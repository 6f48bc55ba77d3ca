package dev.pileus.model.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskTrafficTest {
    private final ClusterImage image =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2").running("m2", "web").image();
    private final List<String> asked = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private String metrics = "";
    private final DiskTraffic traffic =
            new DiskTraffic(new Entity.Instance("default", "web"), this::metrics, () -> now);

    @Test
    void addsUpTheDisksOfItsInstanceAlone() {
        metrics = text(0, 0);
        traffic.poll(image);
        now = now.plusSeconds(10);
        metrics = text(500, 2e6);

        assertThat(traffic.poll(image).getLast().values())
                .isEqualTo(Map.of(Figure.READ, 100.0, Figure.WRITTEN, 2e5));
        assertThat(asked).containsExactly("m2", "m2");
    }

    @Test
    void addsUpTheOutwardTrafficOfAllInstancesOnAMember() {
        var member = new DiskTraffic(new Entity.Member("m2"), this::metrics, () -> now);
        var lines =
                """
                lxd_network_receive_bytes_total{device="eth0",name="a",project="default"} N
                lxd_network_receive_bytes_total{device="eth0",name="b",project="other"} N
                lxd_network_receive_bytes_total{device="lo",name="b",project="other"} N
                lxd_disk_read_bytes_total{device="sda",name="b",project="other"} N
                """;
        metrics = lines.replace("N", "0");
        member.poll(image);
        now = now.plusSeconds(10);
        metrics = lines.replace("N", "100");

        assertThat(member.poll(image).getLast().values())
                .isEqualTo(Map.of(Figure.RECEIVED, 20.0, Figure.READ, 10.0));
    }

    @Test
    void asksNoSoonerThanTheCacheOfAServerExpires() {
        traffic.poll(image);
        now = now.plusSeconds(9);
        traffic.poll(image);

        assertThat(asked).hasSize(1);
    }

    @Test
    void asksNothingAboutAStoppedInstance() {
        assertThat(traffic.poll(Scene.of(Software.INCUS_NEWEST, "m1").stopped("m1", "web").image()))
                .isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void takesAMalformedNumberForAGap() {
        metrics = "lxd_disk_read_bytes_total{name=\"web\",project=\"default\"} 1e+e";

        assertThat(traffic.poll(image).getLast().values()).isEmpty();
    }

    private String metrics(String member) {
        asked.add(member);
        return metrics;
    }

    private static String text(long read, double written) {
        return """
        # TYPE incus_disk_read_bytes_total counter
        incus_disk_read_bytes_total{device="sda",name="web",project="default",type="container"} READ
        incus_disk_read_bytes_total{device="sdb",name="web",project="default",type="container"} READ
        incus_disk_read_bytes_total{device="sda",name="web2",project="default",type="container"} READ
        incus_disk_read_bytes_total{device="sda",name="web",project="shop",type="container"} READ
        incus_disk_written_bytes_total{device="sda",name="web",project="default",type="container"} WRITTEN
        """
                .replace("READ", Long.toString(read))
                .replace("WRITTEN", String.format(Locale.ROOT, "%e", written));
    }
}
