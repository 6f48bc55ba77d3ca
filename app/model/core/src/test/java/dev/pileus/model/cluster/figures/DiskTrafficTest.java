package dev.pileus.model.cluster.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({
        "virtual-machine, sda sda1 sda15 dm-0 loop3 md127 zram0, 10",
        "virtual-machine, nvme0n1 nvme0n1p2 vdb vdb1, 20",
        "virtual-machine, incus_root incus_data1, 20",
        "container, dm-0 loop3, 20"
    })
    void countsOnlyTheWholeDisksOfAVirtualMachine(String type, String devices, double rate) {
        var line =
                "incus_disk_read_bytes_total{device=\"$1\",name=\"web\",project=\"default\",type=\""
                        + type
                        + "\"} N\n";
        var lines = devices.replaceAll("(\\S+) ?", line);
        metrics = lines.replace("N", "0");
        traffic.poll(image);
        now = now.plusSeconds(10);
        metrics = lines.replace("N", "100");

        assertThat(traffic.poll(image).getLast().values()).isEqualTo(Map.of(Figure.READ, rate));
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
