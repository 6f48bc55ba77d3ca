package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/// A loop device of 1 GiB with two partitions. The first is blank, and the second holds an ext4
/// file system with the label `photos`.
public record PartitionedDisk(String device) implements AutoCloseable {
    /// Keeps a device in use until it is closed.
    public record Use(Process process) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            process.getOutputStream().close();
            process.onExit().join();
        }
    }

    public static PartitionedDisk in(Path file) {
        var image = file.toString();
        Command.of("truncate", "--size=1G", image).output();
        Command.of("sgdisk", "--new=1:0:+128M", "--new=2:0:+16M", image).output();
        var disk = new PartitionedDisk(Command.of("losetup", "-fP", "--show", image).output());
        // A kernel may lack the parsers of partition tables.
        var _ = Command.of("partx", "--add", disk.device).run();
        Command.of("mkfs.ext4", "-q", "-L", "photos", disk.partition(2)).output();
        return disk;
    }

    public String partition(int number) {
        return device + "p" + number;
    }

    /// Returns the partition table as the disk holds it, and the signatures of the disk.
    public String table() {
        return Command.of("sh", "-c", "partx --show - $0; wipefs $0", device).output();
    }

    /// Mounts the second partition in a mount namespace of its own, as a snap does. A mount on the
    /// host would stay busy in each namespace that another test creates meanwhile.
    public Use mountPrivately() {
        return use(
                "unshare", "--mount", "sh", "-ec", "mount $0 /mnt; cat; umount /mnt", partition(2));
    }

    /// Lets the program `cat` hold the first partition open for writing without claiming it, as a
    /// virtual machine does.
    public Use openForWriting() {
        return use("sh", "-ec", "exec 3<>$0; exec cat", partition(1));
    }

    private static Use use(String... command) {
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            var input = process.outputWriter();
            input.write("ready\n");
            input.flush();
            var answer = process.inputReader().readLine();
            if (!"ready".equals(answer)) {
                throw new IllegalStateException(List.of(command) + ": " + answer);
            }
            return new Use(process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        Command.of("losetup", "--detach", device).output();
    }
}
