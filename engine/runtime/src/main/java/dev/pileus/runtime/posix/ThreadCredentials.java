package dev.pileus.runtime.posix;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/// The rights of a thread over files, with host IDs.
///
/// @param capabilities the bits of the effective capabilities, in the thread's user namespace
public record ThreadCredentials(
        long uid, long gid, List<Long> groups, long capabilities, int umask) {
    public static final long CAP_SYS_ADMIN = 1L << 21;
    public static final long CAP_MKNOD = 1L << 27;

    /// `CAP_DAC_OVERRIDE` and `CAP_DAC_READ_SEARCH`, which bypass the permissions of files.
    static final long CAP_DAC = 0b110;

    /// The column of the file system ID, after the real, effective and saved ones.
    private static final int FILE_SYSTEM_ID = 3;

    public ThreadCredentials {
        groups = List.copyOf(groups);
    }

    /// Parses `/proc/PID/status`.
    static ThreadCredentials parse(String status) throws IOException {
        return new ThreadCredentials(
                numbers(status, "Uid", 10).get(FILE_SYSTEM_ID),
                numbers(status, "Gid", 10).get(FILE_SYSTEM_ID),
                numbers(status, "Groups", 10),
                numbers(status, "CapEff", 16).getFirst(),
                numbers(status, "Umask", 8).getFirst().intValue());
    }

    /// Splits only at line feeds: the kernel escapes no other line break in a thread's name.
    private static List<Long> numbers(String status, String field, int radix) throws IOException {
        var line =
                Stream.of(status.split("\n", -1))
                        .filter(text -> text.startsWith(field + ":"))
                        .findFirst()
                        .orElseThrow(() -> new ErrnoException("status", ErrnoException.ESRCH));
        return Stream.of(line.strip().split("\\s+", -1))
                .skip(1)
                .map(number -> Long.parseUnsignedLong(number, radix))
                .toList();
    }

    public boolean has(long capability) {
        return (capabilities & capability) != 0;
    }
}
