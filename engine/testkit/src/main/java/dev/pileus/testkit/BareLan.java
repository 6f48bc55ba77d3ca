package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.base.DirectoryTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The infrastructure that [BareHosts] share: a directory with shell scripts, and a keeper process.
/// The keeper holds the LAN's virtual switch in a network namespace of its own, and removes the
/// hosts when this JVM closes the keeper's standard input or dies. Thread-safe.
final class BareLan {
    static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", ProgramPaths.PATH, "LANG", "C.UTF-8", "HOME", "/root");

    private static final List<String> SCRIPTS =
            List.of(
                    "common",
                    "keeper",
                    "power-on",
                    "power-off",
                    "boot",
                    "install",
                    "enter",
                    "disk",
                    "lsblk",
                    "init",
                    "systemctl");

    private final Path root;
    private final Process keeper;

    private BareLan(Path root, Process keeper) {
        this.root = root;
        this.keeper = keeper;
    }

    /// Creates the LAN's directory and starts the keeper process, which holds the virtual switch.
    /// The directory is directly in `/tmp`, since the path of a Unix socket is limited to 108
    /// bytes.
    static BareLan create() {
        try {
            var root = Files.createTempDirectory(Path.of("/tmp"), "pileus-bare-");
            for (var name : SCRIPTS) {
                try (var script = BareLan.class.getResourceAsStream("bare/" + name + ".sh")) {
                    Files.copy(Objects.requireNonNull(script), root.resolve(name + ".sh"));
                }
            }
            // Uses `setsid`, so that signals to the JVM's process group do not reach the keeper
            // process.
            var keeper = start(List.of("setsid", "unshare", "--net", "bash", root + "/keeper.sh"));
            var line = keeper.inputReader(UTF_8).readLine();
            if (!"ready".equals(line)) {
                DirectoryTree.delete(root);
                throw new IllegalStateException("Cannot create the LAN: " + line);
            }
            return new BareLan(root, keeper);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create the LAN", e);
        }
    }

    /// Starts a process with its standard error merged into its standard output.
    static Process start(List<String> words) {
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(ENVIRONMENT);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + words, e);
        }
    }

    static String address(int number) {
        return "10.232.0." + number;
    }

    Path root() {
        return root;
    }

    /// Returns the path of the network namespace that holds the switch.
    String switchNamespace() {
        return "/proc/" + keeper.pid() + "/ns/net";
    }

    Command script(String name, List<String> arguments) {
        var words = Stream.concat(Stream.of("bash", root + "/" + name + ".sh"), arguments.stream());
        return Command.of(words.toList()).in(ENVIRONMENT).within(Duration.ofMinutes(5));
    }

    /// Runs `ip` commands, one per line, in the network namespace of the virtual switch.
    void configureSwitch(String commands) {
        Command.of("nsenter", "--net=" + switchNamespace(), "ip", "-batch", "-")
                .in(ENVIRONMENT)
                .reading(commands)
                .output();
    }

    /// Registers a host or a loop device with the keeper process, which removes it when the LAN is
    /// erased.
    ///
    /// @param kind `host` or `loop`
    synchronized void register(String kind, String name) {
        try {
            keeper.getOutputStream().write((kind + " " + name + "\n").getBytes(UTF_8));
            keeper.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("The hosts are closed", e);
        }
    }

    /// Removes the hosts, their disks and the directory.
    synchronized void erase() {
        try {
            keeper.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot reach the keeper of " + root, e);
        }
        var complaints = keeper.inputReader(UTF_8).lines().collect(Collectors.joining("\n"));
        if (keeper.onExit().join().exitValue() != 0) {
            throw new IllegalStateException("Cannot remove " + root + ": " + complaints);
        }
    }
}
