package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.FakeHost;
import dev.pileus.runtime.HostFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LxcConfigTest {
    @TempDir private Path root;

    private static final ContainerSpec.Limits SOME =
            new ContainerSpec.Limits(
                    "2",
                    new ContainerSpec.CpuShare(50_000, 100_000, 100),
                    OptionalLong.of(1 << 20),
                    OptionalLong.of(0),
                    OptionalInt.of(50));

    @Test
    void shiftsOwnersUnlessPrivileged() {
        assertThat(config(false, Map.of(), List.of()))
                .contains("lxc.idmap = u 0 1000000 1000000000")
                .contains("lxc.rootfs.options = idmap=container");
        assertThat(config(true, Map.of(), List.of()))
                .doesNotContain("idmap")
                .contains("lxc.cap.drop = ");
    }

    @Test
    void deniesTheHostsConsoleUnlessPrivileged() {
        assertThat(config(false, Map.of(), List.of()))
                .contains("devices.deny = a")
                .doesNotContain("c 5:1 ", "c 5:* ");
        assertThat(config(true, Map.of(), List.of())).contains("devices.allow = c 5:1 rwm");
    }

    @Test
    void hasControlGroupsOfTheMember() {
        assertThat(config(false, Map.of(), List.of()))
                .contains("lxc.cgroup.dir.container = pileus-test/p_c1")
                .contains("lxc.cgroup.dir.monitor = pileus-test/p_c1.monitor");
    }

    @Test
    void limits() {
        assertThat(config(false, Map.of(), List.of()))
                .contains("cpuset.cpus = 0,1")
                .contains("50000")
                .contains("1048576")
                .contains("pids.max = 50");
    }

    @Test
    void connectsToBridges() {
        var nic =
                new ContainerSpec.Nic(
                        ContainerSpec.Nic.Kind.BRIDGED,
                        "eth0",
                        "br0",
                        "10:66:6a:00:00:01",
                        "veth1",
                        0);
        assertThat(config(false, Map.of(), List.of(nic)))
                .contains(
                        "lxc.net.0.type = veth",
                        "lxc.net.0.link = br0",
                        "lxc.net.0.name = eth0",
                        "lxc.net.0.hwaddr = 10:66:6a:00:00:01",
                        "lxc.net.0.veth.pair = veth1");
        assertThat(config(false, Map.of(), List.of())).contains("lxc.net.0.type = empty");
    }

    @Test
    void letsNoValueBringLinesOfItsOwn() {
        assertThatThrownBy(() -> config(false, Map.of("A", "b\nlxc.hook.start = /x"), List.of()))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("control character");
    }

    @Test
    void keepsTheHostsKernelSettingsFromPrivilegedContainers() {
        var host = new FakeHost(root).file("proc/self/uid_map", "         0          0 4294967295");
        assertThat(config(true, Map.of(), List.of())).contains("auto = proc:mixed sys:mixed");
        assertThat(config(false, Map.of(), List.of())).contains("auto = proc:rw sys:rw");
        host.file("proc/self/uid_map", "0 1000000 65536");
        assertThat(config(true, Map.of(), List.of())).contains("auto = proc:rw sys:rw");
    }

    @Test
    void mountsTheFilesOfARunningLxcfs() {
        assertThat(config(false, Map.of(), List.of())).doesNotContain("lxcfs");
        new FakeHost(root).file("var/lib/lxcfs/proc/meminfo", "").file("proc/meminfo", "");
        assertThat(config(false, Map.of(), List.of()))
                .contains("/var/lib/lxcfs/proc/meminfo proc/meminfo none bind");
    }

    @Test
    void mountsTheGuestSocketUnderBothNames() {
        assertThat(config(false, Map.of(), List.of()))
                .contains(
                        "/my\\040state/guestapi/p_c1 dev/lxd none bind,ro",
                        "/my\\040state/guestapi/p_c1 dev/incus none bind,ro");
    }

    @Test
    void setsThePersonality() {
        assertThat(config(false, Map.of(), List.of())).contains("lxc.arch = linux32");
    }

    @Test
    void keepsBlanksAtTheEndOfVariables() {
        assertThat(config(false, Map.of("A", "b "), List.of())).contains("environment = \"A=b \"");
    }

    private String config(
            boolean privileged, Map<String, String> environment, List<ContainerSpec.Nic> nics) {
        var launch =
                new ContainerSpec(
                        "p_c1",
                        "c1",
                        "i686",
                        Path.of("/pool/containers/p_c1/rootfs"),
                        privileged,
                        ContainerSpec.Ids.SHARED,
                        false,
                        true,
                        SOME,
                        List.of(),
                        nics,
                        environment,
                        Map.of(),
                        Map.of(),
                        List.of(),
                        ContainerSpec.Grants.NONE);
        return LxcConfig.of(
                launch,
                List.of("lxc.idmap = u 0 1000000 1000000000"),
                new ControlGroups("pileus-test"),
                new ControlGroupLimits(true).config(SOME, "0,1"),
                new KernelMounts(new HostFiles(root)),
                new LxcFolders(Path.of("/my state")));
    }
}
