package dev.pileus.cli.sandbox;

import dev.pileus.cli.base.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Builds a demo image of a few hundred kilobytes: the host's busybox, a shell, and an init that
/// waits for signals. Needs no root privileges, since file owners are set only in the archive.
final class DemoImage {
    private static final Path BUSYBOX = Path.of("/bin/busybox");
    private static final int PROGRAM = 0755;
    private static final int TEXT = 0644;

    /// The init script. Exits on SIGPWR, a container's shutdown signal, and when its files are
    /// deleted, since it would busy-loop without `sleep`.
    private static final String INIT =
            """
            #!/bin/sh
            trap 'exit 0' PWR TERM INT
            while true; do
                sleep 3600 &
                wait $! || exit
            done
            """;

    private static final List<String> FOLDERS =
            List.of("bin", "sbin", "etc", "dev", "proc", "sys", "run", "tmp", "root", "var", "usr");

    private static final List<String> APPLETS =
            List.of(
                    "sh",
                    "ls",
                    "cat",
                    "echo",
                    "ps",
                    "top",
                    "sleep",
                    "hostname",
                    "id",
                    "ip",
                    "free",
                    "df",
                    "mount",
                    "vi",
                    "true",
                    "env");

    private final Path busybox;
    private final String architecture;

    /// Creates a builder of a demo image from a busybox binary.
    ///
    /// @param busybox a statically linked binary
    /// @param architecture as the server names it, such as `x86_64`
    DemoImage(Path busybox, String architecture) {
        this.busybox = busybox;
        this.architecture = architecture;
    }

    static boolean isAvailable() {
        return Files.isExecutable(BUSYBOX);
    }

    /// Returns a demo image made from this computer's `/bin/busybox`; fails if that is missing.
    static DemoImage ofThisComputer(String architecture) {
        if (!isAvailable()) {
            throw new CommandException(
                    "demo instances are made from busybox, which is missing: apt-get install busybox-static");
        }
        return new DemoImage(BUSYBOX, architecture);
    }

    /// Writes the image as a unified tarball.
    void write(Path tarball) throws IOException {
        try (var out = new TarArchiveOutputStream(Files.newOutputStream(tarball))) {
            put(out, "metadata.yaml", metadata(), TEXT);
            folder(out, "rootfs/");
            for (var folder : FOLDERS) {
                folder(out, "rootfs/" + folder + "/");
            }
            put(out, "rootfs/bin/busybox", Files.readAllBytes(busybox), PROGRAM);
            for (var applet : APPLETS) {
                link(out, "rootfs/bin/" + applet, "busybox");
            }
            put(out, "rootfs/sbin/init", bytes(INIT), PROGRAM);
            put(out, "rootfs/etc/passwd", bytes("root:x:0:0:root:/root:/bin/sh\n"), TEXT);
            put(out, "rootfs/etc/group", bytes("root:x:0:\n"), TEXT);
        }
    }

    private byte[] metadata() {
        return bytes(
                """
                architecture: %s
                creation_date: 1700000000
                properties:
                  os: busybox
                  description: Busybox of this computer, for demonstrations
                """
                        .formatted(architecture));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void put(TarArchiveOutputStream out, String name, byte[] content, int mode)
            throws IOException {
        var entry = new TarArchiveEntry(name);
        entry.setMode(mode);
        entry.setSize(content.length);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    private static void folder(TarArchiveOutputStream out, String name) throws IOException {
        out.putArchiveEntry(new TarArchiveEntry(name));
        out.closeArchiveEntry();
    }

    private static void link(TarArchiveOutputStream out, String name, String target)
            throws IOException {
        var entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(target);
        out.putArchiveEntry(entry);
        out.closeArchiveEntry();
    }
}
