package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.FileStatus;
import dev.pileus.runtime.posix.FileStatus.FileIdentity;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Maps file owners between a container and the host, and limits access to what the container's
/// root user may do.
public record FileOwners(IdMap users, IdMap groups) implements RootDirectory.Guard {
    private static final int PASS = 1;

    /// The identity mapping, for files accessed directly on the host's disk, where IDs are not
    /// shifted.
    static final FileOwners NATURAL = new FileOwners(IdMap.SAME, IdMap.SAME);

    /// Reads the ID maps from the `/proc/PID` directory of a process.
    public static FileOwners of(Path process) throws IOException {
        return new FileOwners(
                IdMap.parse(Files.readString(process.resolve("uid_map"))),
                IdMap.parse(Files.readString(process.resolve("gid_map"))));
    }

    /// Returns the host UID and GID of the container's root user.
    FileIdentity root() {
        return new FileIdentity(user(0), group(0));
    }

    /// Throws `EACCES` for access that the container's root user lacks. Files of unmapped host
    /// users, which may be mounted into the container, grant it only the permissions for "other".
    ///
    /// @param right permission bits: 4 to read, 2 to write, 1 to search
    void require(Descriptor file, int right) throws IOException {
        var status = FileStatus.of(file);
        if ((status.mode() & right) != right && !knows(status)) {
            throw new ErrnoException("open", ErrnoException.EACCES);
        }
    }

    /// Throws `EPERM` for unmapped owners: only a file's owner may change its ownership and mode.
    @Override
    public void own(Descriptor file) throws IOException {
        if (!knows(FileStatus.of(file))) {
            throw new ErrnoException("chown", ErrnoException.EPERM);
        }
    }

    /// Returns whether both the owner and the group of a file are mapped into the container.
    public boolean knows(FileStatus status) {
        return users.knows(status.uid()) && groups.knows(status.gid());
    }

    @Override
    public void enter(Descriptor directory) throws IOException {
        require(directory, PASS);
    }

    @Override
    public void change(Descriptor directory) throws IOException {
        require(directory, Inode.WRITE);
    }

    public long user(long inside) {
        return known(users.outside(inside), "user", inside);
    }

    public long group(long inside) {
        return known(groups.outside(inside), "group", inside);
    }

    private static long known(long outside, String what, long inside) {
        if (outside < 0) {
            throw new FileProblem(
                    FileProblem.Kind.IMPOSSIBLE,
                    "the instance has no %s %d".formatted(what, inside));
        }
        return outside;
    }

    /// The mapping between a container's user or group IDs and those of the host.
    record IdMap(List<Range> ranges) {
        /// The overflow ID, shown for IDs that are not mapped in a user namespace.
        static final long NOBODY = 65534;

        static final IdMap SAME = new IdMap(List.of(new Range(0, 0, 1L << 32)));

        IdMap {
            ranges = List.copyOf(ranges);
        }

        /// Consecutive IDs that start at `inside` in the container and at `outside` on the host.
        record Range(long inside, long outside, long count) {}

        /// Reads `/proc/PID/uid_map`.
        static IdMap parse(String text) {
            return new IdMap(
                    text.lines()
                            .map(line -> line.strip().split(" +", -1))
                            .map(fields ->
                                    new Range(
                                            Long.parseLong(fields[0]),
                                            Long.parseLong(fields[1]),
                                            Long.parseLong(fields[2])))
                            .toList());
        }

        /// Returns whether a host ID is mapped into the container.
        boolean knows(long outside) {
            return ranges.stream()
                    .anyMatch(range ->
                            outside >= range.outside && outside < range.outside + range.count);
        }

        /// Maps a host ID to the container's ID; the overflow ID if it is unmapped.
        long inside(long outside) {
            for (var range : ranges) {
                var offset = outside - range.outside;
                if (offset >= 0 && offset < range.count) {
                    return range.inside + offset;
                }
            }
            return NOBODY;
        }

        /// Maps a container ID to the host's ID; -1 if it is unmapped.
        long outside(long inside) {
            for (var range : ranges) {
                var offset = inside - range.inside;
                if (offset >= 0 && offset < range.count) {
                    return range.outside + offset;
                }
            }
            return -1;
        }
    }
}
