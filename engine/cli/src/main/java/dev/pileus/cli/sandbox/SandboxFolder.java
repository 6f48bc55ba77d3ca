package dev.pileus.cli.sandbox;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.pileus.base.DirectoryMounts;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.ThisSystem;
import dev.pileus.cli.base.CommandException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// What a sandbox keeps on disk: `sandbox.properties` (how many members, first port) and one folder
/// for each member.
final class SandboxFolder {
    /// The longest socket path that Java accepts, in bytes; `struct sockaddr_un` has room for 108.
    private static final int LONGEST_SOCKET = 106;

    private static final String MEMBERS = "members";
    private static final String PORT = "port";

    private final Path folder;

    SandboxFolder(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
    }

    Path path() {
        return folder;
    }

    /// Returns the sandbox's members, or an empty list if the directory has no sandbox.
    List<SandboxMember> members() {
        if (!Files.exists(file())) {
            return List.of();
        }
        var values = load();
        return members(number(values, MEMBERS), number(values, PORT));
    }

    /// Computes the members of a sandbox of the given size, without creating anything.
    List<SandboxMember> members(int count, int port) {
        return IntStream.range(0, count).mapToObj(i -> member(i + 1, port + i)).toList();
    }

    /// Stores the size and first port, and creates the missing member directories.
    void make(int members, int port) {
        members(members, port).forEach(this::checkLength);
        members(members, port).stream()
                .skip(members().size())
                .forEach(SandboxFolder::requireUnused);
        var values = new Properties();
        values.setProperty(MEMBERS, Integer.toString(members));
        values.setProperty(PORT, Integer.toString(port));
        try {
            make(folder);
            try (var out = Files.newBufferedWriter(file())) {
                values.store(out, null);
            }
            for (var member : members(members, port)) {
                make(member.folder());
            }
        } catch (IOException e) {
            throw new CommandException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /// Creates missing directories with mode 0711 regardless of the umask, since container users
    /// must traverse them.
    private static void make(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        var parent = folder.getParent();
        if (parent != null) {
            make(parent);
        }
        Files.createDirectory(folder);
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x"));
        }
    }

    /// Runs `work` while holding the sandbox's file lock; fails if another command holds it.
    <T> T exclusively(Supplier<T> work) {
        try {
            make(folder);
            try (var channel = FileChannel.open(lock(), CREATE, WRITE)) {
                // Refuses to run if another command holds the lock, or if a `down --delete` has
                // just removed the lock file.
                if (channel.tryLock() == null || !Files.exists(lock())) {
                    throw new CommandException("another command works on the sandbox in " + folder);
                }
                return work.get();
            } finally {
                // keeps a file of that name with content, which no sandbox has written
                if (!Files.exists(file()) && lock().toFile().length() == 0) {
                    Files.deleteIfExists(lock());
                }
            }
        } catch (IOException e) {
            throw new CommandException("cannot write to " + folder + ": " + e.getMessage(), e);
        }
    }

    /// Deletes the member directories and `sandbox.properties`, after which [#exclusively] deletes
    /// the lock file. Leaves any other files in the sandbox's directory.
    void delete() {
        try {
            for (var member : members()) {
                if (Files.exists(member.folder())) {
                    new DirectoryMounts(member.folder().toRealPath()).release();
                }
                DirectoryTree.delete(member.folder());
            }
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw new CommandException("cannot delete " + folder + ": " + e.getMessage(), e);
        }
    }

    private SandboxMember member(int number, int port) {
        var name = "m" + number;
        return new SandboxMember(name, folder.resolve(name), "127.0.0.1:" + port);
    }

    /// Fails unless a new member's directory is missing or empty, since [#delete] removes it.
    private static void requireUnused(SandboxMember member) {
        var names = member.folder().toFile().list();
        if (names == null
                ? Files.exists(member.folder(), LinkOption.NOFOLLOW_LINKS)
                : names.length > 0) {
            throw new CommandException(
                    "%s exists and is not part of the sandbox, move it or choose another place with --dir"
                            .formatted(member.folder()));
        }
    }

    private void checkLength(SandboxMember member) {
        if (!ThisSystem.isWindows()
                && member.socket().toString().getBytes(StandardCharsets.UTF_8).length
                        > LONGEST_SOCKET) {
            throw new CommandException(
                    "%s is too long for unix sockets, choose a shorter one with --dir"
                            .formatted(folder));
        }
    }

    private Properties load() {
        var values = new Properties();
        try (var in = Files.newBufferedReader(file())) {
            values.load(in);
            return values;
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandException("cannot read " + file() + ": " + e.getMessage(), e);
        }
    }

    private int number(Properties values, String key) {
        try {
            return Integer.parseInt(values.getProperty(key, ""));
        } catch (NumberFormatException e) {
            throw new CommandException(file() + " has no number for \"" + key + "\"", e);
        }
    }

    private Path file() {
        return folder.resolve("sandbox.properties");
    }

    private Path lock() {
        return folder.resolve("lock");
    }

    /// One member of the sandbox.
    ///
    /// @param folder its state directory
    /// @param address `host:port` on the loopback interface
    record SandboxMember(String name, Path folder, String address) {
        Path socket() {
            return folder.resolve("unix.socket");
        }

        Path log() {
            return folder.resolve("daemon.log");
        }
    }
}
