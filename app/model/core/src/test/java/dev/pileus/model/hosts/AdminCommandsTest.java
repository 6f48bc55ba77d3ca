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

    /// With a shell function in place of `systemctl`.
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void startsTheStartupUnitOfIncusWhereItExists(boolean exists) throws Exception {
        var systemctl =
                "systemctl() { if [ $1 = cat ]; then %s; else echo \"$*\"; fi; }; "
                        .formatted(exists);

        var result =
                Subprocess.start(
                                new ProcessBuilder(
                                        "sh",
                                        "-c",
                                        systemctl + AdminCommands.usual(Product.INCUS).start()))
                        .await();

        assertThat(result.code()).isZero();
        assertThat(result.output()).contains("start --no-block incus.socket incus.service");
        assertThat(result.output().contains("start --no-block incus-startup")).isEqualTo(exists);
    }
}
