package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Objects;

/// A mounted folder that ignores modes, as CIFS and exFAT do: its files are world-readable. Skips
/// the test without root, Python and libfuse 2.
public final class OpenShare implements AutoCloseable {
    private static final String PYTHON = "/usr/bin/python3";

    private final Path root;
    private final RunningCommand server;

    private OpenShare(Path root, RunningCommand server) {
        this.root = root;
        this.server = server;
    }

    public static OpenShare mount() throws IOException {
        assumeTrue(
                Files.isWritable(Path.of("/dev/fuse"))
                        && "root".equals(System.getProperty("user.name"))
                        && Files.isExecutable(Path.of(PYTHON))
                        && Command.of(PYTHON, "-c", "import ctypes; ctypes.CDLL('libfuse.so.2')")
                                        .run()
                                        .exitCode()
                                == 0,
                "No FUSE: apt-get install python3 libfuse2, and run the tests as root");
        var root = Files.createTempDirectory(Path.of("/tmp"), "pileus-share-");
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        var disk = Files.createDirectory(root.resolve("disk"));
        Files.setPosixFilePermissions(disk, PosixFilePermissions.fromString("rwxr-xr-x"));
        var folder = Files.createDirectory(root.resolve("mount"));
        try (var script = OpenShare.class.getResourceAsStream("open-share.py")) {
            var text =
                    new String(
                            Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
            var command = Command.of(PYTHON, "-c", text, disk.toString(), folder.toString());
            var share = new OpenShare(root, RunningCommand.start(command));
            await("the share")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> Files.getFileStore(folder).type().startsWith("fuse"));
            return share;
        }
    }

    public Path folder() {
        return root.resolve("mount");
    }

    /// Lets only the owner enter the folder above the share.
    public void closeParent() throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
    }

    @Override
    public void close() {
        try (server) {
            Command.of("umount", "--lazy", folder().toString()).output();
        }
        Command.of("rm", "-rf", "--one-file-system", root.toString()).output();
    }
}
