package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.base.ShellWords;
import dev.pileus.base.Subprocess;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands reach root, whoever sends them.
class MemberShellTest {
    private static final String COMMAND = "printf '%s|' 'two words' \"it's\"; exit 7";

    @TempDir private Path folder;

    @Test
    void rootRunsThemItself() throws Exception {
        assumeTrue(isRoot(), "needs root");

        assertThat(new MemberShell("").run(COMMAND, ""))
                .isEqualTo(new HostReply.Exited(7, "two words|it's|"));
    }

    @Test
    void passesInputThatIsLargerThanAPipe() throws Exception {
        assumeTrue(isRoot(), "needs root");
        var input = "x".repeat(1 << 20);

        assertThat(new MemberShell("").run("cat", input)).isEqualTo(new HostReply.Succeeded(input));
    }

    @Test
    void othersAskSudoWhoseWarningsAreNoOutput() throws Exception {
        var sudo =
                "[ \"$1\" = -n ] || exit 1; shift; echo unable to resolve host >&2; BY=sudo exec \"$@\"";

        assertThat(asOrdinaryUser(sudo, "printf $BY:; " + COMMAND))
                .isEqualTo(new HostReply.Exited(7, "sudo:two words|it's|"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a password is required", "sorry, you must have a tty to run sudo"})
    void tellsARefusalOfSudoFromAFailedCommand(String words) throws Exception {
        assertThat(asOrdinaryUser("echo sudo: " + words + " >&2; exit 1", "true"))
                .isEqualTo(
                        new HostReply.Refused(Phrase.of("services.shell.sudo", "sudo: " + words)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Received disconnect from 10.0.0.1: Too many authentication failures | Disconnected from 10.0.0.1",
                "channel 0: open failed: connect failed: No route to host | Connection closed by UNKNOWN port 65535",
                "Host key for 10.0.0.1 has changed | Host key verification failed."
            })
    void summarizesAFailedLoginByItsCause(String cause, String consequence) {
        assertThat(
                        new HostReply.NotConnected("m1", "A banner\n" + cause + "\n" + consequence)
                                .summary())
                .isEqualTo(Phrase.of("diagnosis.host.ssh", cause));
    }

    private HostReply asOrdinaryUser(String sudo, String command) throws Exception {
        for (var program : Map.of("sudo", sudo, "id", "echo 1000").entrySet()) {
            var file =
                    Files.writeString(
                            folder.resolve(program.getKey()),
                            "#!/bin/sh\n" + program.getValue() + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        var builder = new ProcessBuilder("sh", "-c", RootScript.remote(command));
        builder.environment().merge("PATH", "", (path, _) -> folder + ":" + path);
        return RootScript.reply(Subprocess.start(builder).await());
    }

    @Test
    void sendsAScriptToSshWithoutDoubleQuotes() throws Exception {
        var text = "\"1  $two\" * 'it' \\c \\0101 100%s!\n\t日本";
        var argument =
                ShellWords.sshArgument(
                        "cat <<'END'\n"
                                + text
                                + "\nEND\ncat; words='a /de[v]'; printf '<%s>' $words; exit 7");
        var input = Files.writeString(folder.resolve("input"), "input");

        var process =
                new ProcessBuilder("sh", "-c", argument).redirectInput(input.toFile()).start();

        assertThat(argument).matches("[ -~]+").doesNotContain("\"");
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(text + "\ninput<a></dev>");
        assertThat(process.waitFor()).isEqualTo(7);
    }

    private static boolean isRoot() throws IOException {
        return Files.getOwner(Path.of("/proc/self")).getName().equals("root");
    }
}
