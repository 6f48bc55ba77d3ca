package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.CloudException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonSocketTest {
    private final Path root;

    DaemonSocketTest(@TempDir Path root) {
        this.root = root;
    }

    private Path socket(String folder) throws IOException {
        return Files.createFile(
                Files.createDirectories(root.resolve(folder)).resolve("unix.socket"));
    }

    private Path find(String choice) {
        return DaemonSocket.find(choice, Map.of(), root);
    }

    @ParameterizedTest
    @CsvSource({
        "pileus, var/lib/pileus/engine",
        "incus, var/lib/incus",
        "incus, run/incus",
        "lxd, var/lib/lxd",
        "lxd, var/snap/lxd/common/lxd"
    })
    void findsTheOnlyDaemon(String name, String folder) throws IOException {
        var socket = socket(folder);

        assertThat(List.of(find(""), find(name))).containsOnly(socket);
    }

    @Test
    void doesNotGuessAmongSeveralEvenWithTheLaunchersDefault() throws IOException {
        socket("var/lib/pileus/engine");
        var incus = socket("var/lib/incus");
        var launcher = Map.of("PILEUS_DIR", root + "/var/lib/pileus/engine");

        assertThatThrownBy(() -> DaemonSocket.find("", launcher, root))
                .hasMessageContainingAll("several daemons", "pileus (", "incus (", "--daemon");
        assertThat(DaemonSocket.find("incus", launcher, root)).isEqualTo(incus);
    }

    @Test
    void aVariableThatNamesAnotherFolderChoosesItsDaemon() throws IOException {
        socket("var/lib/pileus/engine");
        var environment = Map.of("INCUS_DIR", root + "/srv/incus");
        assertThatThrownBy(() -> DaemonSocket.find("", environment, root))
                .hasMessageContainingAll("No daemon", "srv/incus");

        var incus = socket("srv/incus");

        assertThat(DaemonSocket.find("", environment, root)).isEqualTo(incus);
    }

    @Test
    void takesTheSocketOrFolderThatIsGiven() throws IOException {
        var socket = socket("m1");

        assertThat(List.of(find(root + "/m1"), find(socket.toString()))).containsOnly(socket);
        assertThatThrownBy(() -> find(root + "/m2")).hasMessageContaining("No daemon");
        assertThatThrownBy(() -> find("lxd"))
                .hasMessageContaining("No daemon")
                .hasFieldOrPropertyWithValue("kind", CloudException.Kind.NO_DAEMON);
        assertThatThrownBy(() -> find("incsu")).hasMessageContaining("pileus, incus or lxd");
    }
}
