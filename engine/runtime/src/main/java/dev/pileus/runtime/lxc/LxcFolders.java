package dev.pileus.runtime.lxc;

import dev.pileus.base.DirectoryTree;
import dev.pileus.base.Sha256;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Manages the LXC configuration and log files of containers in a member's state directory.
final class LxcFolders {
    /// Matches the source location that prefixes a liblxc error, such as `lxc-start: c1:
    /// ../src/lxc/parse.c: lxc_file_for_each_line_mmap: 129 `.
    private static final Pattern PLACE = Pattern.compile("^[\\w-]+: .*?\\.c: \\w+: \\d+ ");

    /// Number of hash digits that distinguish this member from others on the host.
    private static final int MARK = 8;

    private static final String LOG = "lxc.log";
    private static final String CONSOLE = "console.log";
    private static final String EARLIER = ".old";

    private final Path stateDir;

    LxcFolders(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
    }

    /// Returns liblxc's `lxcpath`, which holds one directory per container.
    Path containers() {
        return stateDir.resolve("lxc");
    }

    /// Returns the directory that holds one directory per container for its guest socket.
    Path guestApi() {
        return stateDir.resolve("guestapi");
    }

    /// Returns the socket for intercepted calls. Its name is no longer than that of the API's
    /// socket, since the path of a socket is limited.
    Path seccompSocket() {
        return stateDir.resolve("notify.sock");
    }

    Path seccompPolicy(String handle) {
        return containers().resolve(handle).resolve("seccomp");
    }

    Path logs(String handle) {
        return stateDir.resolve("logs").resolve(handle);
    }

    /// Returns a cgroup name that is unique among the members on this host.
    String groupName() {
        var digest = Sha256.hex(stateDir.toString().getBytes(StandardCharsets.UTF_8));
        return "pileus-" + digest.substring(0, MARK);
    }

    /// Creates and returns a container's configuration directory.
    Path make(String handle) throws IOException {
        var folder = containers().resolve(handle);
        make(folder);
        return folder;
    }

    /// Returns the marker file that is created when a container reboots from inside.
    Path reboot(String handle) {
        return containers().resolve(handle).resolve("reboot");
    }

    /// Writes a container's configuration.
    Path configure(String handle, String text) {
        try {
            return Files.writeString(make(handle).resolve("config"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Rotates the logs, keeping those of the previous run as `.old`.
    void rotateLogs(String handle) {
        try {
            make(logs(handle));
            for (var name : List.of(LOG, CONSOLE)) {
                var log = logs(handle).resolve(name);
                if (Files.exists(log)) {
                    Files.move(
                            log,
                            log.resolveSibling(name + EARLIER),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the first three error messages of the LXC log, for display to users.
    Optional<String> errors(String handle) {
        try {
            var errors =
                    Files.readAllLines(logs(handle).resolve(LOG)).stream()
                            .filter(line -> line.contains(" ERROR "))
                            .map(line -> line.substring(line.indexOf(" - ") + 3))
                            .map(line -> line.substring(line.indexOf(" - ") + 3))
                            .limit(3)
                            .toList();
            return errors.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", errors));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /// Extracts the first two messages from a tool's standard error, without source locations. Used
    /// for failures that occur before the tool opens its log.
    static String words(String errors) {
        return errors.lines()
                .map(line -> PLACE.matcher(line).replaceFirst(""))
                .filter(line -> !line.isBlank())
                .limit(2)
                .collect(Collectors.joining("; "));
    }

    void delete(String handle) {
        DirectoryTree.deleteUnchecked(containers().resolve(handle));
        DirectoryTree.deleteUnchecked(logs(handle));
    }

    void rename(String handle, String newHandle) {
        try {
            DirectoryTree.delete(containers().resolve(handle));
            if (Files.exists(logs(handle))) {
                DirectoryTree.delete(logs(newHandle));
                Files.move(logs(handle), logs(newHandle));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void make(Path folder) throws IOException {
        FileModes.createDirectory(folder, "rwx------");
    }
}
