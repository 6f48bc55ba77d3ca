package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.base.Subprocess;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminCommandsTest {
    @ParameterizedTest
    @CsvSource({
        "/run/incus/unix.socket, /var/lib/incus, env -u INCUS_DIR incus admin cluster show",
        "/var/lib/incus/unix.socket, /var/lib/incus, env -u INCUS_DIR incus admin cluster show",
        "/srv/m1/unix.socket, /srv/m1, INCUS_DIR=/srv/m1 incus admin cluster show"
    })
    void findsTheStateDirectoryBehindASocket(Path socket, Path directory, String show) {
        var commands = AdminCommands.usual(Product.INCUS).behind(socket);

        assertThat(Path.of(commands.stateDirectory())).isEqualTo(directory);
        assertThat(commands.show()).isEqualTo(show);
    }

    /// With a shell function in place of `systemctl`, which fails for one unit.
    @ParameterizedTest
    @CsvSource({"none, 0", "incus.socket, 0", "incus-startup.service, 0", "incus.service, 1"})
    void aStartOfIncusFailsOnlyIfItsServiceIsMasked(String masked, int status) throws Exception {
        var systemctl =
                "systemctl() { echo \"$*\"; case \"$*\" in *%s*) return 1; esac; }; "
                        .formatted(masked);

        var result =
                Subprocess.start(
                                new ProcessBuilder(
                                        "sh",
                                        "-c",
                                        systemctl + AdminCommands.usual(Product.INCUS).start()))
                        .await();

        assertThat(result.code()).isEqualTo(status);
        assertThat(result.output())
                .containsSubsequence("incus.socket", "incus-startup.service", "incus.service");
    }
}
