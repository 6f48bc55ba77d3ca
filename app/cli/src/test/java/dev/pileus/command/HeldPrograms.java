package dev.pileus.command;

import dev.pileus.testkit.IncusCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Wraps the programs of an Incus daemon, so that a test can hold it at a known point. The file
/// `export` holds the next export after its first 200 KiB, and `snapshot` the next snapshot before
/// it copies. The held program creates `held`, and continues once that is deleted.
final class HeldPrograms {
    private static final String COMPRESSOR =
            """
            #!/bin/sh
            mv %1$s/export %1$s/taken 2>/dev/null || exec /usr/bin/%2$s %3$s
            /usr/bin/%2$s -c | {
                dd bs=1k count=200 iflag=fullblock status=none
                echo $$ >%1$s/pid && touch %1$s/held
                while [ -e %1$s/held ]; do sleep 0.05; done
                cat
            }
            """;

    private HeldPrograms() {}

    /// Restarts the daemon of `m1` with the wrappers, which use the files in `tools`.
    static void install(IncusCluster cluster, Path tools) throws IOException {
        write(tools.resolve("gzip"), COMPRESSOR.formatted(tools, "gzip", "\"$@\""));
        write(tools.resolve("pigz"), COMPRESSOR.formatted(tools, "gzip", "\"$1\""));
        write(tools.resolve("zstd"), COMPRESSOR.formatted(tools, "zstd", "\"$@\""));
        write(
                tools.resolve("rsync"),
"""
#!/bin/sh
mv %1$s/snapshot %1$s/held 2>/dev/null && while [ -e %1$s/held ]; do sleep 0.05; done
exec /usr/bin/rsync "$@"
"""
                        .formatted(tools));
        cluster.stopDaemon("m1");
        cluster.wrapDaemon("m1", "sh", "-c", "PATH=" + tools + ":$PATH exec \"$@\"", "sh");
        cluster.startDaemon("m1");
    }

    private static void write(Path file, String script) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(file, script), PosixFilePermissions.fromString("rwx------"));
    }
}
