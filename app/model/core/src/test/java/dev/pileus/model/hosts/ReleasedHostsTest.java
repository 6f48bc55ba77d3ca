package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Opens the host settings that a release saved with [#main].
class ReleasedHostsTest {
    private static final HostSettings SETTINGS =
            new HostSettings(
                    HostAccess.ssh("admin@{address}")
                            .with("m1", HostAccess.Host.THIS_COMPUTER)
                            .with("m2", HostAccess.Host.BY_HAND),
                    "/var/lib/incus",
                    Set.of("ceph"),
                    "check-load {member}");

    static void main(String[] arguments) {
        fileIn(arguments[0]).write(SETTINGS);
    }

    @Test
    void keepsTheAccessAndTheGateCommand() {
        assertThat(fileIn("src/test/resources/released/92f43582").read()).contains(SETTINGS);
    }

    private static HostSettingsFile fileIn(String folder) {
        return new HostSettingsFile(Path.of(folder, "hosts.json"), "prod", List.of("m1:8443"));
    }
}
