package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "The stand-in for the launcher needs a shell")
@Timeout(60)
class ToolWorkspaceTest {
    /// Records its calls. The tool prints its process ID, and runs until its input ends.
    private static final String LAUNCHER =
            """
            #!/bin/sh
            echo "$1 $2" >>"$0.calls"
            [ ! -e "$0.$2-fails" ] || exit 1
            [ "$1" != tool ] || { echo $$; exec cat; }
            """;

    @TempDir private Path home;
    private Path folder;

    /// Uses a workspace as the tour does.
    static final class SampleTool {
        private SampleTool() {}

        static void main(String[] arguments) throws IOException, InterruptedException {
            try (var workspace = ToolWorkspace.in(Path.of(arguments[0]))) {
                if (workspace.startSandbox()) {
                    workspace.runTool("Tour");
                }
            }
        }
    }

    @BeforeEach
    void installLauncher() throws IOException {
        folder = Files.createDirectory(home.resolve("workspace"));
        Files.setPosixFilePermissions(
                Files.writeString(home.resolve("pileus"), LAUNCHER),
                PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void endsTheToolAndTheSandboxOnSigterm() throws Exception {
        var process = start();
        var tool = ProcessHandle.of(Long.parseLong(process.inputReader().readLine())).orElseThrow();

        // Uses the handle, since Process.destroy would also close the tool's input.
        process.toHandle().destroy();

        assertThat(process.waitFor()).isEqualTo(143);
        assertThat(tool.isAlive()).isFalse();
        assertThat(home.resolve("pileus.calls")).hasContent("sandbox up\ntool Tour\nsandbox down");
        assertThat(folder).doesNotExist();
    }

    @Test
    void stopsASandboxThatDidNotComeUp() throws Exception {
        Files.createFile(home.resolve("pileus.up-fails"));

        start().waitFor();

        assertThat(home.resolve("pileus.calls")).hasContent("sandbox up\nsandbox down");
        assertThat(folder).doesNotExist();
    }

    @Test
    void keepsTheFolderOfASandboxThatDoesNotStop() throws Exception {
        Files.createFile(home.resolve("pileus.down-fails"));
        var process = start();

        process.getOutputStream().close();

        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(folder).exists();
    }

    private Process start() throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Dpileus.door=" + home.resolve("pileus"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        SampleTool.class.getName(),
                        folder.toString())
                .start();
    }
}
