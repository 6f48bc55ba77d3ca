package dev.pileus.model.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.forecast.Guest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationTest {
    private static final Guest DB = Guest.running("db");

    @ParameterizedTest
    @CsvSource({
        "raw.lxc, x, false",
        "raw.idmap, both 0 0, false",
        "security.privileged, true, false",
        "security.protection.delete, true, false",
        "security.syscalls.intercept.mount, true, false",
        "security.idmap.base, 1000000, false",
        "linux.kernel_modules, nfs, false",
        "nvidia.runtime, true, false",
        "snapshots.schedule, @hourly, false",
        "volatile.last_state.power, RUNNING, false",
        "volatile.idmap.base, 1000000, false",
        "user.pileus.pause.v1, x, false",
        "a.later.key, x, false",
        "limits.cpu, 0-3, false",
        "limits.cpu, 4, true",
        "volatile.last_state.idmap, [], true",
        "security.idmap.isolated, true, true",
        "environment.PGDATA, /srv, true",
        "user.user-data, x, true"
    })
    void keepsOnlyHarmlessKeys(String key, String value, boolean kept) {
        assertThat(Isolation.config(DB.with(key, value).instance(), false).containsKey(key))
                .isEqualTo(kept);
    }

    @Test
    void keepsPrivilegeOnRequestButNeverStartsAtBoot() {
        var source = DB.with(Isolation.PRIVILEGED, "true").with("boot.autostart", "true");

        assertThat(Isolation.config(source.instance(), true))
                .containsEntry(Isolation.PRIVILEGED, "true")
                .containsEntry("boot.autostart", "false");
    }

    @Test
    void keepsOnlyDisksOfPoolsAndRequiresThem() {
        var source =
                DB.device("data", "type=disk", "pool=p", "source=v", "path=/v", "required=false")
                        .device("host", "type=disk", "source=/srv", "path=/srv")
                        .device("rbd", "type=disk", "source=ceph:pool/image", "path=/rbd")
                        .device("eth0", "type=nic", "network=br0")
                        .device("port", "type=proxy", "listen=tcp:127.0.0.1:80")
                        .device("gpu", "type=gpu")
                        .device("tty", "type=unix-char", "path=/dev/ttyS0");

        assertThat(Isolation.devices(source.instance()))
                .doesNotContainKeys("host", "rbd", "eth0", "port", "gpu", "tty")
                .containsEntry(
                        "data", Map.of("type", "disk", "pool", "p", "source", "v", "path", "/v"));
    }

    @Test
    void holdsWhereTheServerMakesAllInstancesStateful() {
        var wanted = instance("container", Map.of());

        assertThat(
                        Isolation.holds(
                                wanted,
                                instance("container", Map.of("migration.stateful", "true"))))
                .isTrue();
        assertThat(Isolation.holds(wanted, instance("container", Map.of("raw.lxc", "x"))))
                .isFalse();
    }

    @Test
    void turnsStatefulMigrationOffForVirtualMachines() {
        var inherited = Map.of("migration.stateful", "true");

        assertThat(Isolation.config(instance("virtual-machine", inherited), false))
                .containsEntry("migration.stateful", "false");
        assertThat(Isolation.config(instance("container", inherited), false))
                .doesNotContainKey("migration.stateful");
    }

    private static Instance instance(String type, Map<String, String> inherited) {
        return Json.mapper()
                .convertValue(Map.of("type", type, "expanded_config", inherited), Instance.class);
    }
}
