package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.base.ShellWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    /// With a `sudo` that only says that it was asked.
    @Test
    void othersAskSudo() throws Exception {
        var sudo = folder.resolve("sudo");
        Files.writeString(
                sudo,
                """
                #!/bin/sh
                [ "$1" = -n ] || exit 1
                shift
                printf 'sudo: '
                exec "$@"
                """);
        Files.setPosixFilePermissions(sudo, PosixFilePermissions.fromString("rwxr-xr-x"));
        var id = folder.resolve("id");
        Files.writeString(id, "#!/bin/sh\necho 1000\n");
        Files.setPosixFilePermissions(id, PosixFilePermissions.fromString("rwxr-xr-x"));
        var builder = new ProcessBuilder("sh", "-c", MemberShell.asRoot(COMMAND));
        builder.environment().merge("PATH", "", (path, _) -> folder + ":" + path);

        var process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("sudo: two words|it's|");
        assertThat(process.waitFor()).isEqualTo(7);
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
