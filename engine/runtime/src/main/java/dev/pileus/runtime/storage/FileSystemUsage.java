package dev.pileus.runtime.storage;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the space and inode usage of a file system. Java has no API for inodes, so they come from
/// `statvfs` on 64-bit Linux and are 0 elsewhere.
public final class FileSystemUsage {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemUsage.class);

    /// Buffer size in bytes; larger than `struct statvfs` on every Linux.
    private static final int STATVFS_SIZE = 256;

    private static final int FILES_OFFSET = 40;
    private static final int FREE_FILES_OFFSET = 48;
    private static final Optional<MethodHandle> STATVFS = statvfs();

    private FileSystemUsage() {}

    public static PoolUsage of(Path path) throws IOException {
        // Reads the space through File: a FileStore would need the mount point, which is not
        // visible in a chroot.
        var folder = path.toRealPath().toFile();
        var total = folder.getTotalSpace();
        return new PoolUsage(new Usage(total - folder.getFreeSpace(), total), inodes(path));
    }

    private static Usage inodes(Path path) {
        if (STATVFS.isEmpty()) {
            return new Usage(0, 0);
        }
        try (var arena = Arena.ofConfined()) {
            var figures = arena.allocate(STATVFS_SIZE, Long.BYTES);
            var result =
                    (int) STATVFS.get().invokeExact(arena.allocateFrom(path.toString()), figures);
            if (result != 0) {
                return new Usage(0, 0);
            }
            var total = figures.get(ValueLayout.JAVA_LONG, FILES_OFFSET);
            return new Usage(total - figures.get(ValueLayout.JAVA_LONG, FREE_FILES_OFFSET), total);
        } catch (Throwable e) {
            LOG.warn("Cannot count the inodes of {}: {}", path, e.getMessage());
            return new Usage(0, 0);
        }
    }

    // The restricted native call is allowed: the program starts with --enable-native-access.
    @SuppressWarnings("restricted")
    private static Optional<MethodHandle> statvfs() {
        if (!System.getProperty("os.name").equals("Linux")
                || ValueLayout.ADDRESS.byteSize() != Long.BYTES) {
            return Optional.empty();
        }
        var linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find("statvfs")
                .map(function ->
                        linker.downcallHandle(
                                function,
                                FunctionDescriptor.of(
                                        ValueLayout.JAVA_INT,
                                        ValueLayout.ADDRESS,
                                        ValueLayout.ADDRESS)));
    }
}
