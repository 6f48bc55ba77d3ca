package dev.pileus.cloud.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cloud.CephSetup.CephAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

class CephConfTest {
    private static CephConf conf(String monitor, String network, String internal) {
        return CephConf.of(
                new CephAccess(FakeCeph.FSID, List.of(monitor), network, internal, FakeCeph.KEY));
    }

    @Test
    void holdsTheNetworksAndNoKey() {
        var conf = conf("192.0.2.1", "192.0.2.0/24", "198.51.100.0/24");

        assertThat(conf.isOurs()).isTrue();
        assertThat(conf.get("cluster_network")).isEqualTo("198.51.100.0/24");
        assertThat(conf.get("auth_client_required")).isEqualTo("cephx");
        assertThat(conf.text()).doesNotContain(FakeCeph.KEY, "ms_bind");
    }

    @Test
    void bindsToIpv6InSuchANetwork() {
        var conf = conf(CephNames.host("2001:db8::1"), "2001:db8::/64", "");

        assertThat(conf.get("mon_host")).isEqualTo("[2001:db8::1]");
        assertThat(conf.text()).contains("ms_bind_ipv6 = true", "ms_bind_ipv4 = false");
    }

    @Test
    void replacesTheMonitorsHoweverTheyAreSpelledAndKeepsOtherLines() {
        var edited =
                new CephConf(
                        "[global]\n  mon host = old # mine\nx = 1\n[client]\nmon_host = own\n");

        assertThat(edited.get("mon_host")).isEqualTo("old");
        assertThat(edited.withMonitors(List.of("192.0.2.1", "192.0.2.2")).text())
                .isEqualTo(
                        "[global]\nmon_host = 192.0.2.1,192.0.2.2\nx = 1\n[client]\nmon_host = own\n");
    }

    @Test
    void refusesValuesThatWouldAddLines() {
        FakeCeph.assertRefused(() -> conf("192.0.2.1", "x\nkeyring = y", ""), "ceph.value.invalid");
    }

    @Test
    void tellsWhetherAnAddressIsInASubnet() {
        assertThat(CephNames.isIn("192.0.2.127", "192.0.2.0/25")).isTrue();
        assertThat(CephNames.isIn("192.0.2.128", "192.0.2.0/25")).isFalse();
        assertThat(CephNames.isIn("[2001:db8::5]", "2001:db8::/64")).isTrue();
        assertThat(CephNames.isIn("192.0.2.1", "")).isFalse();
    }
}
