package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.hosts.SshClient;
import dev.pileus.testkit.LoopbackSsh;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshClientIT {
    @TempDir private Path directory;

    /// Computers without the program `ssh` do the same by a library.
    @Test
    void reachesComputersWithoutTheProgramSsh() throws Exception {
        try (var ssh = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            // which makes the host known, too
            var known = new MemberShell(ssh.host()).run("echo hello; exit 3");
            assertThat(known.exitCode()).isEqualTo(3);
            assertThat(known.output()).endsWith("hello");
            var ended = SshClient.run(ssh.host(), "echo hello; echo again >&2; exit 3");
            assertThat(ended.exitCode()).isEqualTo(3);
            assertThat(ended.output().lines()).containsExactlyInAnyOrder("hello", "again");

            var config =
                    Files.copy(
                            directory.resolve("ssh/ssh_config"),
                            directory.resolve("My Keys\\config"));
            var quoted = "-F \"" + config + "\" root@127.0.0.1";
            assertThat(new MemberShell(quoted).run("echo hello").output()).isEqualTo("hello");
            assertThat(SshClient.run(quoted, "echo hello").output()).isEqualTo("hello");
            Files.writeString(config, "ProxyJump 127.0.0.1\n", StandardOpenOption.APPEND);
            assertThat(SshClient.run(quoted, "echo hello").output())
                    .contains("ProxyJump is not understood");

            var stranger = SshClient.run(ssh.host().replace("root@", "nobody@"), "true");
            assertThat(new MemberShell("nobody").hasNoConnection(stranger)).isTrue();
            assertThat(stranger.output()).contains("Auth");
        }
    }
}
