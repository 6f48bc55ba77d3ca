package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Hosts are made one step after another: each names what is missing next, and what provides it.
class HostRequirementsTest {
    private static final String ALL_RIGHTS = "000001ffffffffff";

    @TempDir private Path root;
    private FakeHost host;
    private HostRequirements requirements;

    @BeforeEach
    void makeHost() {
        host = new FakeHost(root);
        requirements = new HostRequirements(host.files());
    }

    @Test
    void namesWhatIsMissingAndTheCommandThatProvidesIt() {
        process(1000, "0000000000000000");
        assertThat(requirements.missing())
                .hasValueSatisfying(text -> assertThat(text).contains("root", "sudo"));
        process(0, "00000000a80425fb");
        assertThat(requirements.missing())
                .hasValueSatisfying(text -> assertThat(text).contains("--privileged"));
        process(0, ALL_RIGHTS);
        assertThat(requirements.missing())
                .hasValueSatisfying(text -> assertThat(text).contains("mount -t sysfs none /sys"));
        host.file("sys/fs/cgroup/some", "");
        assertThat(requirements.missing())
                .hasValueSatisfying(text -> assertThat(text).contains("mount -t cgroup2"));
        host.file("sys/fs/cgroup/cgroup.controllers", "memory pids");
        assertThat(requirements.missing().orElse("apt-get install lxc"))
                .contains("apt-get install lxc");
    }

    @Test
    void explainsWhatLiblxcCannotKnow() throws IOException {
        var closed = root.resolve("home");
        Files.createDirectories(closed.resolve("pool/rootfs"));
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
        Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
        assertThat(advice("Could not access x. Please grant it x access, or add an ACL"))
                .endsWith("chmod o+x " + closed);
        assertThat(advice("Failed to mount \"proc\" onto \"/x\"")).contains("--privileged");
        assertThat(advice("anything else")).isEmpty();
        host.file("proc/sys/user/max_user_namespaces", "0");
        assertThat(advice("anything else")).contains("sysctl user.max_user_namespaces=");
    }

    private String advice(String errors) {
        var launch =
                new ContainerSpec(
                        "c1",
                        "c1",
                        "",
                        root.resolve("home/pool/rootfs"),
                        false,
                        ContainerSpec.Ids.SHARED,
                        false,
                        false,
                        ContainerSpec.Limits.NONE,
                        List.of(),
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        List.of(),
                        ContainerSpec.Grants.NONE);
        return requirements.advice(launch, errors);
    }

    private void process(int user, String rights) {
        host.file(
                "proc/self/status",
                "Name:\tjava\nUid:\t%1$d\t%1$d\t%1$d\t%1$d\nCapEff:\t%2$s".formatted(user, rights));
    }
}
