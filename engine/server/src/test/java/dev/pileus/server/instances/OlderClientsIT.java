package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.StockClients;
import dev.pileus.testkit.StockHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What people do every day with the older clients, `lxc` 5.0 and `incus` 6.0, on a cluster of
/// ours.
@RealPileus
@RealContainers
@StockClients
class OlderClientsIT {
    @TempDir private Path folder;
    private final PileusCluster cluster;
    private String program = "";

    OlderClientsIT(PileusCluster cluster) {
        this.cluster = cluster;
    }

    @AfterEach
    void tidy() {
        cluster.tidy();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lxc", "incus"})
    void leadsThroughTheLifeOfAContainer(String name) throws IOException {
        program = name;
        client("launch", PileusCluster.IMAGE, "c1", "--target", "m2", "-q");
        assertThat(client("list", "c1", "-f", "csv", "-c", "nsL")).isEqualTo("c1,RUNNING,m2");
        assertThat(client("exec", "c1", "ls", "/").lines()).contains("bin", "etc", "proc");

        var hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        client("file", "push", hosts.toString(), "c1/etc/hosts");
        client("file", "pull", "c1/etc/hosts", folder.resolve("pulled").toString());
        assertThat(folder.resolve("pulled")).hasSameTextualContentAs(hosts);

        assertThat(client("cluster", "list", "-f", "csv")).contains("m1,", "m2,", "m3,");
        client("cluster", "evacuate", "m2");
        assertThat(client("list", "-f", "csv", "-c", "ns")).isEqualTo("c1,RUNNING");
        assertThat(client("list", "-f", "csv", "-c", "L")).isNotEqualTo("m2");
        client("cluster", "restore", "m2");
        assertThat(client("list", "-f", "csv", "-c", "nsL")).isEqualTo("c1,RUNNING,m2");

        assertThatThrownBy(() -> client("delete", "c1"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("currently running");
        client("stop", "c1");
        client("move", "c1", "--target", "m3");
        assertThat(client("list", "-f", "csv", "-c", "nsL")).isEqualTo("c1,STOPPED,m3");
        client("delete", "c1");
        assertThat(client("list", "-f", "csv")).isEmpty();
    }

    /// Confirms the questions of `cluster`, since `--force` does not skip them in LXD 6.
    private String client(String... arguments) {
        var home = new StockHome(folder.resolve("home"), cluster.member("m1").stateDir());
        return (program.equals("lxc") ? home.lxc(arguments) : home.incus6(arguments))
                .reading(arguments[0].equals("cluster") ? "yes\n" : "")
                .output();
    }
}
