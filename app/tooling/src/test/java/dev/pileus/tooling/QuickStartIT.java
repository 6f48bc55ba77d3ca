package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusScript;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the README's first code block, in their order and without a display. Only
/// the sandbox's folder and ports are added to them.
@RealPileus
@EnabledOnOs(value = OS.LINUX, disabledReason = "Elsewhere the commands always open a window")
class QuickStartIT {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    @TempDir private Path home;

    private final int port =
            IntStream.iterate(31_000, first -> first < 32_000, first -> first + 3)
                    .filter(first ->
                            IntStream.range(first, first + 3).allMatch(QuickStartIT::isFree))
                    .findFirst()
                    .orElseThrow();

    @AfterEach
    void deleteTheSandbox() {
        run("./pileus sandbox down --delete");
    }

    @Test
    void everyCommandDoesWhatTheReadmeSays() throws IOException {
        // a container's root is an unprivileged user here, and must reach its files
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx--x--x"));
        var commands = quickStart();
        assertThat(commands).contains("./pileus --sandbox", "./pileus test");

        for (var command : commands) {
            switch (command) {
                case "./pileus --sandbox" -> {
                    assertThat(succeed(command).errors()).contains("m1", "m2", "m3");
                    assertThat(ImageIO.read(home.resolve("map.png").toFile()).getWidth())
                            .isGreaterThan(1000);
                }
                case "./pileus sandbox down" -> {
                    assertThat(isFree(port)).as("the sandbox runs").isFalse();
                    assertThat(succeed(command).output()).contains("The sandbox is stopped.");
                }
                case "./pileus" ->
                        assertThat(run(command).errors()).contains("there is no display");
                // the tests cannot run inside a test
                case "./pileus test" ->
                        assertThat(succeed(command + " --help").output()).contains(command);
                default ->
                        throw new AssertionError(
                                "The quick start has a command without a case here: " + command);
            }
        }
    }

    private static List<String> quickStart() throws IOException {
        return Files.readAllLines(ROOT.resolve("README.md")).stream()
                .dropWhile(line -> !line.startsWith("```"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("```"))
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private Command.Result succeed(String command) {
        var ended = run(command);
        assertThat(ended.exitCode()).as("%s: %s", command, ended.errors()).isZero();
        return ended;
    }

    /// Runs a command in the temporary home, so that `map.png` is not written into the clone.
    private Command.Result run(String command) {
        var words = new ArrayList<>(List.of("sh", "-c", "cd ~ && exec \"$0\" \"$@\""));
        words.add(ROOT.resolve("pileus").toString());
        List.of(command.split(" +", -1)).stream().skip(1).forEach(words::add);
        if (command.contains("sandbox")) {
            words.addAll(List.of("--dir", home.resolve("box").toString()));
        }
        if (command.contains("--sandbox")) {
            words.addAll(List.of("--port", Integer.toString(port)));
        }
        var environment =
                Map.of(
                        "PATH", System.getenv("PATH"),
                        "HOME", home.toString(),
                        "XDG_CONFIG_HOME", home.resolve("config").toString(),
                        "LANG", "C.UTF-8",
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PILEUS_BUILD", PileusScript.BUILD);
        return Command.of(words).in(environment).within(Duration.ofMinutes(6)).run();
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
