package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockClients;
import dev.pileus.testkit.StockHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs Debian's pylxd and Ansible against a cluster. The scripts hold the assertions.
@RealPileus
@RealContainers
@StockClients
@EnabledIf(
        value = "isInstalledOrRequired",
        disabledReason = "No pylxd or no Ansible: apt-get install python3-pylxd ansible")
class PythonClientsIT {
    private static final Path SCRIPTS = Path.of("src/test/clients").toAbsolutePath();

    @TempDir private Path folder;
    private final PileusCluster cluster;

    PythonClientsIT(PileusCluster cluster) {
        this.cluster = cluster;
    }

    /// The client connects to m1, which forwards the requests for a container on m2.
    @ParameterizedTest
    @ValueSource(strings = {"m1", "m2"})
    void pylxdManagesAContainer(String member) {
        run(
                "/usr/bin/python3",
                script("pylxd_scenario.py"),
                cluster.socket("m1").toString(),
                member);

        assertThat(cluster.client("list", "-f", "csv")).isEmpty();
    }

    @Test
    void ansibleManagesAContainer() throws IOException {
        var url = "unix:" + cluster.socket("m1");
        var inventory =
                Files.writeString(
                        folder.resolve("lxd.yml"),
                        """
                        plugin: community.general.lxd
                        url: %1$s
                        snap_url: %1$s
                        """
                                .formatted(url));

        run(
                "/usr/bin/ansible-playbook",
                script("playbook.yml"),
                "--inventory=" + inventory,
                "--extra-vars=url=" + url);

        assertThat(cluster.client("list", "-f", "csv")).isEmpty();
    }

    static boolean isInstalledOrRequired() {
        return "true".equals(System.getenv("CI"))
                || Stream.of("pylxd", "ansible_collections/community/general")
                        .map(Path.of("/usr/lib/python3/dist-packages")::resolve)
                        .allMatch(Files::isDirectory);
    }

    private static String script(String name) {
        return SCRIPTS.resolve(name).toString();
    }

    /// Runs a client in the environment of `lxc`, which Ansible's connection plugin calls.
    private void run(String... words) {
        var home = new StockHome(folder, cluster.member("m1").stateDir());
        var result =
                Command.of(words).in(home.lxc().environment()).within(Duration.ofMinutes(5)).run();
        assertThat(result.exitCode()).as("%s%n%s", result.output(), result.errors()).isZero();
    }
}
