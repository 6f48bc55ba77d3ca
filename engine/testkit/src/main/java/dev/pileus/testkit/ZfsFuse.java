package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/// Runs a zfs-fuse daemon for tests. Its socket has a fixed path, so a file lock lets only one test
/// JVM run it at a time. It does not start on a host that uses ZFS itself, since the ZFS tools
/// would reach the host's pools.
final class ZfsFuse implements AutoCloseable {
    private static final Path TURN = Path.of("/run/pileus-tests-zfs.lock");
    private static final Path SOCKET = Path.of("/var/run/zfs/zfs_socket");

    /// The cache file that lists the zpools that zfs-fuse opens when it starts.
    private static final Path CACHE = Path.of("/var/lib/zfs/zpool.cache");

    /// The shell script that runs zfs-fuse until the script's standard input is closed, which also
    /// happens when the JVM is killed.
    private static final String SUPERVISOR =
            """
            trap : HUP INT TERM
            timeout --kill-after=60 3600 "$1" --no-daemon --no-kstat-mount --enable-xattr </dev/null &
            read -r _
            kill $!
            wait
            rm -f "$2" "$3"
            """;

    private final FileChannel turn;
    private final Process supervisor;

    private ZfsFuse(FileChannel turn, Process supervisor) {
        this.turn = turn;
        this.supervisor = supervisor;
    }

    static Optional<String> missing() {
        if (!Files.isWritable(Path.of("/dev/loop-control"))
                || !Files.isWritable(Path.of("/dev/fuse"))) {
            return Optional.of("No FUSE or loop devices: run the tests as root");
        }
        if (Files.exists(Path.of("/sys/module/zfs"))) {
            return Optional.of("This host uses OpenZFS, which the tests leave alone");
        }
        return ProgramPaths.find("zfs-fuse").isEmpty()
                ? Optional.of("No zfs-fuse: apt-get install zfs-fuse")
                : Optional.empty();
    }

    static ZfsFuse start() {
        try {
            var turn = FileChannel.open(TURN, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                turn.lock();
                assumeTrue(
                        !isRunning() && CACHE.toFile().length() == 0,
                        "This host's own zfs-fuse runs or has zpools, which the tests leave alone");
                Files.deleteIfExists(SOCKET);
                var supervisor =
                        new ProcessBuilder(
                                        "sh",
                                        "-c",
                                        SUPERVISOR,
                                        "sh",
                                        ProgramPaths.find("zfs-fuse").orElseThrow().toString(),
                                        SOCKET.toString(),
                                        CACHE.toString())
                                .redirectErrorStream(true)
                                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                .start();
                await("the socket of zfs-fuse")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> Files.exists(SOCKET));
                return new ZfsFuse(turn, supervisor);
            } catch (IOException | RuntimeException e) {
                turn.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot start zfs-fuse", e);
        }
    }

    private static boolean isRunning() {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().command().orElse("").endsWith("/zfs-fuse"));
    }

    @Override
    public void close() throws IOException {
        try (turn) {
            supervisor.getOutputStream().close();
            supervisor.onExit().join();
        }
    }
}
