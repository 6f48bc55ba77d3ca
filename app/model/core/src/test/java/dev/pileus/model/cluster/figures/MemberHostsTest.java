package dev.pileus.model.cluster.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.HostHardware;
import dev.pileus.api.Json;
import dev.pileus.api.Server.ServerEnvironment;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MemberHostsTest implements MemberHosts.Source {
    private static final String HARDWARE =
            """
            {"cpu": {"sockets": [{"name": "EPYC"}, {"name": "EPYC"}], "total": 64}, "memory": {"total": 1073741824},
             "gpu": {"cards": [{"vendor": "Matrox", "product": "G200"}]}, "system": null,
             "storage": {"disks": [{"id": "sda", "size": 2048}, {"id": "sr0", "size": 0}]}}\
            """;

    private final ClusterImage image = Scene.of(Software.INCUS_NEWEST, "m1", "m2").image();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private Instant now = Instant.EPOCH;
    private String version = "6.0.4";
    private int pid = 10;
    private final MemberHosts hosts = new MemberHosts(this, () -> now);

    @Test
    void describesAHost() {
        var host = firstHost();
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());

        assertThat(host.drivers()).isEqualTo("lxc 6.0.4, qemu 9.2");
        assertThat(host.processors()).isEqualTo("2 × EPYC");
        assertThat(host.graphics()).isEqualTo("Matrox G200");
        assertThat(host.machine()).isEmpty();
        assertThat(english.text(host.size())).isEqualTo("64 CPUs, 1 GiB");
        assertThat(english.text(host.disks())).isEqualTo("sda: 2 KiB");
    }

    @Test
    void readsTheHardwareAgainOnlyFromANewDaemon() {
        hosts.read(image, List.of("m1"));
        hosts.read(image, List.of("m1"));
        now = now.plusSeconds(31);
        hosts.read(image, List.of("m1"));
        assertThat(asked).containsExactly("software m1", "hardware m1", "software m1");

        now = now.plusSeconds(31);
        version = "7.0.2";
        pid = 11;

        assertThat(firstHost().version()).isEqualTo("7.0.2");
        assertThat(asked).endsWith("software m1", "software m1", "hardware m1");
    }

    @Test
    void forgetsASilentMemberAndDoesNotAskIt() {
        hosts.read(image, List.of("m1", "m2"));
        asked.clear();
        var degraded = Scene.of(Software.INCUS_NEWEST, "m1", "m2").status("Offline", "m2").image();

        assertThat(hosts.read(degraded, List.of("m1", "m2", "gone"))).containsOnlyKeys("m1");
        assertThat(asked).isEmpty();
    }

    private MemberHost firstHost() {
        return Objects.requireNonNull(hosts.read(image, List.of("m1")).get("m1"));
    }

    @Override
    public ServerEnvironment software(String member) {
        asked.add("software " + member);
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "server_version",
                                version,
                                "server_pid",
                                pid,
                                "driver",
                                "lxc | qemu",
                                "driver_version",
                                "6.0.4 | 9.2"),
                        ServerEnvironment.class);
    }

    @Override
    public HostHardware hardware(String member) {
        asked.add("hardware " + member);
        return Json.mapper().readValue(HARDWARE, HostHardware.class);
    }
}
