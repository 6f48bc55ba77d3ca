package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Nic;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinuxHostTest {
    private static final String RECORD = "/var/lib/pileus/cloud/setup.json";

    private final FakeMachine machine;
    private final HostSetup host;

    LinuxHostTest(@TempDir Path root) {
        machine = new FakeMachine(root);
        host = machine.host();
    }

    @Test
    void describesAServerThatLacksNothing() {
        machine.write("/sys/module/zfs/version", "2.3.2");
        machine.write("/proc/sys/kernel/osrelease", "6.12.0");
        machine.write(
                "/lib/modules/6.12.0/modules.dep",
                machine.files.text("/lib/modules/6.1.0/modules.dep"));

        var report = host.inspect();

        assertThat(report.name()).isEqualTo("srv-a");
        assertThat(report.memory()).isEqualTo(4 << 20);
        assertThat(report.problems()).isEmpty();
        // No Ceph both creates the old keys and knows the new ones.
        assertThat(report.features())
                .filteredOn(one -> !one.name().equals(HostReport.Feature.USES_AES256K_KEYS))
                .hasSize(12)
                .allMatch(one -> one.obstacle().isEmpty());
        assertThat(machine.files.exists("/var/lib/pileus")).isFalse();
    }

    @Test
    void reportsProblemsInsteadOfFailing() {
        machine.write("/proc/self/status", "Uid:\t0\t1000\t1000\t1000\n");
        machine.daemonAnswers = false;
        machine.uninstalled.add("ip");

        var report = host.inspect();

        assertThat(report.problems())
                .extracting(Notice::key)
                .containsExactly("host.notRoot", "host.daemon.silent", "host.needs.packages");
        assertThat(report.daemon()).isEmpty();
        assertThat(report.features()).hasSize(9).allMatch(one -> one.obstacle().isPresent());
    }

    @Test
    void remembersASetUpUntilItIsFinished() {
        host.begin(FakeMachine.spec("one"));
        assertThat(machine.host().inspect().unfinished()).contains(FakeMachine.spec("one"));
        assertThatThrownBy(() -> host.finish("two")).hasMessageContaining("not in progress");

        host.finish("one");
        host.finish("one");

        assertThat(machine.host().inspect().unfinished()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"version": 2, "setup": {}} | later version
                    {"version": 1, "setup": {}} | cannot be read
                    {"version": 1}              | cannot be read
                    {"vers                      | cannot be read
                    """)
    void keepsARecordThatItCannotRead(String text, String message) {
        machine.write(RECORD, text);

        assertThat(host.inspect().problems()).singleElement().matches(Notice::isError);
        assertThatThrownBy(() -> host.begin(FakeMachine.spec("one"))).hasMessageContaining(message);
        assertThat(machine.files.text(RECORD)).isEqualTo(text);
    }

    @Test
    void saysWhyAnInterfaceIsNotOffered() {
        machine.write("/sys/class/net/wlan0/phy80211/name", "phy0");
        machine.outputs.put(
                "ip",
                """
                [{"ifname": "lo", "flags": ["LOOPBACK", "UP"], "link_type": "loopback"},
                 {"ifname": "eth0", "flags": ["UP", "LOWER_UP"], "link_type": "ether", "mtu": 9000,
                  "linkinfo": {"info_kind": "veth"},
                  "addr_info": [{"local": "192.0.2.5", "prefixlen": 24},
                                {"local": "169.254.3.4", "prefixlen": 16},
                                {"local": "2001:db8::5", "prefixlen": 64},
                                {"local": "2001:db8::77", "prefixlen": 64, "temporary": true},
                                {"local": "fe80::1", "prefixlen": 64}]},
                 {"ifname": "eth1", "flags": [], "link_type": "ether"},
                 {"ifname": "eth2", "flags": ["NO-CARRIER", "UP"], "link_type": "ether"},
                 {"ifname": "eth3", "master": "br0", "linkinfo": {"info_slave_kind": "bridge"}},
                 {"ifname": "eth4", "master": "bond0", "linkinfo": {"info_slave_kind": "bond"}},
                 {"ifname": "wlan0", "flags": ["UP", "LOWER_UP"], "link_type": "ether"},
                 {"ifname": "wg0", "flags": ["UP", "LOWER_UP"], "link_type": "none"},
                 {"ifname": "veth0a1b2c3d", "master": "br0", "linkinfo": {"info_kind": "veth"}}]
                """);

        var nics = host.inspect().nics();

        assertThat(nics.getFirst())
                .isEqualTo(
                        new Nic(
                                "eth0",
                                List.of("192.0.2.5/24", "2001:db8::5/64"),
                                9000,
                                Optional.empty()));
        assertThat(nics.subList(1, nics.size()))
                .extracting(nic -> nic.name() + " " + nic.obstacle().orElseThrow().key())
                .containsExactly(
                        "eth1 host.nic.down",
                        "eth2 host.nic.noCarrier",
                        "eth3 host.nic.bridgePort",
                        "eth4 host.nic.bondPort",
                        "wlan0 host.nic.wireless",
                        "wg0 host.nic.notEthernet");
    }
}
