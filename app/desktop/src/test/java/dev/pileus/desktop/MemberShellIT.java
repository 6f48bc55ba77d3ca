package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.testkit.LoopbackSsh;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberShellIT {

    @TempDir private Path directory;

    @Test
    void runsCommandsOverSsh() throws Exception {
        try (var ssh = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            var shell = new MemberShell(ssh.host());
            // The first login prints that it has made the host known.
            var first = (HostReply.Exited) shell.run("echo hello; exit 3", "");
            assertThat(first.exitCode()).isEqualTo(3);
            assertThat(first.output()).endsWith("hello");

            var ended = (HostReply.Exited) shell.run("echo hello; echo again >&2; exit 3", "");
            assertThat(ended.exitCode()).isEqualTo(3);
            assertThat(ended.output().lines()).containsExactlyInAnyOrder("hello", "again");

            var config =
                    Files.copy(
                            directory.resolve("ssh/ssh_config"),
                            directory.resolve("My Keys\\config"));
            var quoted = new MemberShell("-F \"" + config + "\" root@127.0.0.1");
            assertThat(quoted.run("echo hello", "")).isEqualTo(new HostReply.Succeeded("hello"));

            var personal =
                    "RequestTTY force\nRemoteCommand sleep 600\nExitOnForwardFailure yes\nLocalForward 192.0.2.1:1 localhost:1\n";
            Files.writeString(config, personal + Files.readString(config));
            assertThat(quoted.run("cat", "input")).isEqualTo(new HostReply.Succeeded("input"));

            var stranger = new MemberShell(ssh.host().replace("root@", "nobody@"));
            var denied = (HostReply.NotConnected) stranger.run("true", "");
            assertThat(denied.output()).contains("Permission denied");
        }
    }
}
