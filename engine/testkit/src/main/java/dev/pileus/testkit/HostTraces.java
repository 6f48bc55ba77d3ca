package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import dev.pileus.base.DirectoryMounts;
import dev.pileus.base.DirectoryTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds and removes what a test cluster leaves on the host besides its daemons: the processes of
/// containers, mounts and files. Touches only what provably belongs to the cluster's directory.
///
/// @param root the directory that the whole cluster lives in; its name is unique
record HostTraces(Path root) {
    /// The environment variable that marks a cluster's processes. Daemons are started with it set
    /// to their cluster's directory, and all their child processes inherit it, except those inside
    /// containers.
    static final String MARK = "PILEUS_TESTKIT";

    private static final Path PARENT = Path.of("/tmp");
    private static final String PREFIX = "pileus-tk-";

    /// File in a cluster's directory that identifies the JVM responsible for removing the cluster.
    private static final String OWNER = "owner";

    private static final Logger LOG = LoggerFactory.getLogger(HostTraces.class);
    private static final Duration ERASED_WITHIN = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    /// How long the monitor of a dead container may take to remove its control groups.
    private static final Duration MONITOR_TIMEOUT = Duration.ofSeconds(3);

    /// Creates a directory for a cluster of this JVM. It is directly in `/tmp` because the path of
    /// a Unix socket is limited to 108 bytes, and world-searchable for the subordinate users of
    /// unprivileged containers.
    static HostTraces inNewDirectory() {
        try {
            var unique = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
            var root = Files.createDirectory(PARENT.resolve(PREFIX + unique));
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
            new HostLinks(root).rememberOthers();
            own(root);
            return new HostTraces(root);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot make a directory for the cluster", e);
        }
    }

    /// Writes the owner file atomically: other JVMs would take an empty one for an abandoned
    /// cluster.
    private static void own(Path root) throws IOException {
        var complete = root.resolve("next-owner");
        Files.writeString(complete, identity(ProcessHandle.current()));
        Files.move(complete, root.resolve(OWNER), StandardCopyOption.ATOMIC_MOVE);
    }

    /// Erases the clusters of JVMs that were killed before they could clean up.
    static void eraseAbandoned() {
        try (var directories = Files.newDirectoryStream(PARENT, PREFIX + "*")) {
            for (var directory : directories) {
                if (claim(directory)) {
                    LOG.info("Erasing the cluster in {}: its JVM is gone", directory);
                    new HostTraces(directory).erase();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot look for abandoned clusters", e);
        }
    }

    /// Takes over an abandoned cluster; the atomic move lets only one of several JVMs succeed.
    /// Owner files of other users are not trusted, and are skipped.
    private static boolean claim(Path root) throws IOException {
        var owner = root.resolve(OWNER);
        try {
            if (!Files.getOwner(owner).equals(Files.getOwner(Path.of("/proc/self")))) {
                return false;
            }
            var identity = Files.readString(owner);
            if (ProcessHandle.allProcesses().anyMatch(one -> identity.equals(identity(one)))) {
                return false;
            }
            Files.move(owner, root.resolve("previous-owner"), StandardCopyOption.ATOMIC_MOVE);
            own(root);
            return true;
        } catch (NoSuchFileException notYetOwnedOrClaimedByAnother) {
            return false;
        }
    }

    /// Identifies a process by its PID and its start time in ticks since boot. Java's start time
    /// changes when the host's clock is set, so a running JVM would no longer match its owner file,
    /// and its cluster would be erased as abandoned.
    private static String identity(ProcessHandle process) {
        var status = read(process, "stat");
        var fields = status.substring(status.lastIndexOf(')') + 1).split(" ", -1);
        return fields.length > 20 ? process.pid() + " " + fields[20] : "";
    }

    /// Ends the processes, removes mounts, loop devices, bridges and files.
    void erase() {
        long patientUntil = System.nanoTime() + MONITOR_TIMEOUT.toNanos();
        await("end of all processes of " + root)
                .atMost(ERASED_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() -> endProcesses(System.nanoTime() < patientUntil));
        unmount();
        new HostLinks(root).deleteOurs();
        PrivateSubnet.erase(root);
        delete();
    }

    private boolean endProcesses(boolean sparingMonitors) {
        var processes = processes();
        for (var process : processes) {
            if (!(sparingMonitors && isMonitor(process))) {
                process.destroyForcibly();
            } else {
                // Kills the children of the LXC monitor: a container on a pool with its own file
                // system can be found only through its monitor.
                process.children().forEach(ProcessHandle::destroyForcibly);
            }
        }
        return processes.isEmpty();
    }

    /// All living processes of this cluster: daemons and their helpers, monitors of containers, and
    /// what runs in the containers.
    List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != ProcessHandle.current().pid())
                .filter(process -> isMarked(process) || isMonitor(process) || isGuest(process))
                .toList();
    }

    private boolean isMarked(ProcessHandle process) {
        var variables = read(process, "environ").split("\0", -1);
        return List.of(variables).contains(MARK + "=" + root);
    }

    private boolean isMonitor(ProcessHandle process) {
        return read(process, "cmdline").startsWith("[lxc monitor] " + root + "/");
    }

    /// Returns whether a process has its root file system in the cluster's directory. The path in
    /// `mountinfo` is relative to that directory's file system, so only the last segment is
    /// matched.
    private boolean isGuest(ProcessHandle process) {
        return read(process, "mountinfo")
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 4 && fields[4].equals("/"))
                .anyMatch(fields -> fields[3].contains("/" + root.getFileName() + "/"));
    }

    private static String read(ProcessHandle process, String file) {
        try {
            var path = Path.of("/proc", Long.toString(process.pid()), file);
            return new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
        } catch (IOException goneOrNotOurs) {
            return "";
        }
    }

    private void unmount() {
        try {
            new DirectoryMounts(root).release();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot release the mounts", e);
        }
    }

    /// Deletes the directory, with retries because an aborted start may still be writing files. The
    /// owner file goes last, so that another JVM can complete an interrupted deletion.
    private void delete() {
        await("deletion of " + root)
                .atMost(ERASED_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsInstanceOf(FileSystemException.class)
                .until(() -> {
                    deleteContents();
                    Files.deleteIfExists(root.resolve(OWNER));
                    Files.deleteIfExists(root);
                    return true;
                });
    }

    private void deleteContents() throws IOException {
        if (Files.notExists(root)) {
            return;
        }
        try (var entries = Files.newDirectoryStream(root)) {
            for (var entry : entries) {
                if (!entry.endsWith(OWNER)) {
                    DirectoryTree.delete(entry);
                }
            }
        }
    }
}
