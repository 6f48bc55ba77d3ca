package dev.pileus.model.transfer;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Packs exports with GNU tar.
final class SampleArchive {
    private SampleArchive() {}

    /// Returns the export of a root file system that a script has filled.
    ///
    /// @param options of tar
    static byte[] of(Path scratch, String script, String options) throws IOException {
        var folder = Files.createTempDirectory(scratch, "export");
        Command.of(
                        "sh",
                        "-ec",
                        """
                        umask 022; mkdir -p "$0/backup/container/rootfs"; cd "$0/backup/container/rootfs"
                        %s
                        cd "$0"; tar --format=posix --numeric-owner --mtime=@1700000000 %s -czf export backup
                        """
                                .formatted(script, options),
                        folder.toString())
                .output();
        return Files.readAllBytes(folder.resolve("export"));
    }
}
