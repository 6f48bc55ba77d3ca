package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.connections.Route;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.MemberShell;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.LoopbackSsh;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberShellIT {

    @TempDir private Path directory;

    @Test
    void runsCommandsOverSsh() throws Exception {
        try (var ssh = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            var shell = new MemberShell(ssh.host());
            assertThat(shell.run("echo hello; exit 255", ""))
                    .isEqualTo(new HostReply.Exited(255, "hello"));
            var ended = (HostReply.Exited) shell.run("echo hello; echo again >&2; exit 3", "");
            assertThat(ended.exitCode()).isEqualTo(3);
            assertThat(ended.output().lines()).containsExactlyInAnyOrder("hello", "again");

            var config =
                    Files.copy(
                            directory.resolve("ssh/ssh_config"),
                            directory.resolve("My Keys\\config"));
            var quoted = new MemberShell("-F \"" + config + "\" root@127.0.0.1");
            assertThat(quoted.run("echo hello", "")).isEqualTo(new HostReply.Succeeded("hello"));

            var stranger = new MemberShell(ssh.host().replace("root@", "nobody@"));
            var denied = (HostReply.NotConnected) stranger.run("true", "");
            assertThat(denied.output()).contains("Permission denied");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RequestTTY force",
                "RequestTTY yes\nRemoteCommand sleep 600",
                "SessionType none",
                "SessionType subsystem",
                "StdinNull yes",
                "ForkAfterAuthentication yes",
                "LogLevel QUIET",
                "LogLevel DEBUG3",
                "PermitLocalCommand yes\nLocalCommand echo local",
                "ExitOnForwardFailure yes\nLocalForward 127.0.0.1:%PORT 127.0.0.1:%PORT",
                "ControlMaster yes\nControlPath %DIR/master"
            })
    void answersAlikeWhateverTheConfigurationSays(String personal) throws Exception {
        try (var _ = new LoopbackSsh(Files.createDirectory(directory.resolve("ssh")))) {
            var usual = Files.readString(directory.resolve("ssh/ssh_config"));
            var port = usual.replaceFirst("(?s).*Port (\\d+).*", "$1");
            var config =
                    Files.writeString(
                            directory.resolve("config"),
                            personal.replace("%PORT", port).replace("%DIR", directory.toString())
                                    + "\n"
                                    + usual);
            System.setProperty("pileus.ssh.config", config.toString());

            for (var route : List.of(Route.DIRECT, Route.parse("ssh://root@localhost"))) {
                var hosts = new HostRoute(route);
                assertThat(hosts.shell("root@127.0.0.1").run("cat; exit 3", "input"))
                        .isEqualTo(new HostReply.Exited(3, "input"));
                assertThat(summary(hosts.shell("nobody@127.0.0.1").run("true", "")))
                        .contains("Permission denied");
            }
        } finally {
            System.clearProperty("pileus.ssh.config");
        }
    }

    @Test
    void dropsWhatTheLoginPrintsAndNamesAnAccountWithoutAShell() throws Exception {
        var files = Files.createDirectory(directory.resolve("ssh"));
        try (var ssh = new LoopbackSsh(files)) {
            var shell = new MemberShell(ssh.host());
            var key = Files.readString(files.resolve("authorized"));

            Files.writeString(
                    files.resolve("authorized"),
                    "command=\"printf Welcome; echo warning >&2; sh -c \\\"$SSH_ORIGINAL_COMMAND\\\"; echo Bye\" "
                            + key);
            assertThat(shell.run("cat", "input")).isEqualTo(new HostReply.Succeeded("input"));

            Files.writeString(
                    files.resolve("authorized"), "command=\"echo Please log in as debian\" " + key);
            assertThat(summary(shell.run("true", "")))
                    .contains("runs no commands", "Please log in as debian");
        }
    }

    private static String summary(HostReply reply) {
        return ((HostReply.Failure) reply)
                .summary()
                .in(new Messages(Language.ENGLISH, Clock.systemUTC()));
    }
}
