package dev.pileus.runtime.posix;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.pileus.runtime.posix.MountView.DedicatedThread;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/// An open directory on btrfs, with the calls of `linux/btrfs.h`. Needs root.
///
/// The `btrfs` program takes paths, and a container can redirect a path into its volume with a
/// symbolic link. These calls find subvolumes and directories by number instead. Names are bytes,
/// since a container may choose any.
public final class BtrfsDirectory implements AutoCloseable {
    /// The inode number of every subvolume's root directory.
    public static final long ROOT_INODE = 256;

    private static final long SUBVOL_CREATE = 0x5000940EL;
    private static final long TREE_SEARCH = 0xD0009411L;
    private static final long INO_LOOKUP = 0xD0009412L;
    private static final long SNAP_CREATE_V2 = 0x50009417L;
    private static final long START_SYNC = 0x80089418L;
    private static final long SUBVOL_GETFLAGS = 0x80089419L;
    private static final long SUBVOL_SETFLAGS = 0x4008941AL;
    private static final long FS_INFO = 0x8400941FL;
    private static final long QGROUP_CREATE = 0x4010942AL;
    private static final long QGROUP_LIMIT = 0x8030942BL;
    private static final long QUOTA_CTL = 0xC0109428L;
    private static final long QUOTA_RESCAN = 0x4040942CL;
    private static final long QUOTA_RESCAN_WAIT = 0x942EL;
    private static final long SNAP_DESTROY_V2 = 0x5000943FL;

    /// The size in bytes of the largest ioctl argument structure.
    private static final int ARGUMENTS = 4096;

    /// Offsets in `btrfs_ioctl_vol_args_v2`; the name shares its place with a subvolume's ID.
    private static final int FLAGS = 16;

    private static final int NAME = 56;

    private static final long READ_ONLY = 1 << 1;
    private static final long BY_ID = 1 << 4;
    private static final long LIMIT_REFERENCED = 1;
    private static final long NO_LIMIT = -1;

    private static final long ROOT_TREE = 1;
    private static final int INODE_ITEM = 1;
    private static final int ROOT_REF = 156;

    private static final long MAGIC = 0x9123683EL;
    private static final int O_NONBLOCK_CLOEXEC = 04000 | 02000000;

    private final Descriptor directory;

    private BtrfsDirectory(long descriptor) {
        this.directory = new Descriptor(descriptor);
    }

    /// Opens a directory, following symbolic links; no container may control the path.
    public static BtrfsDirectory at(Path path) throws IOException {
        try (var arena = Arena.ofConfined()) {
            return new BtrfsDirectory(
                    Libc.OPEN.call(arena.allocateFrom(path + "/."), O_NONBLOCK_CLOEXEC));
        }
    }

    /// Opens a directory of the same file system by subvolume ID and inode number.
    ///
    /// @throws ErrnoException if it has been deleted
    public BtrfsDirectory open(long subvolume, long inode) throws IOException {
        var found = search(subvolume, inode, INODE_ITEM);
        if (found.isEmpty()) {
            throw new ErrnoException("open_by_handle_at", ErrnoException.ENOENT);
        }
        var generation = (int) found.getFirst().content().getLong(0);
        return new BtrfsDirectory(
                directory.whileOpen(arena -> {
                    // Builds a struct file_handle with a btrfs_fid of type
                    // FILEID_BTRFS_WITHOUT_PARENT.
                    var handle = arena.allocate(32, Long.BYTES);
                    handle.set(JAVA_INT, 0, 20);
                    handle.set(JAVA_INT, 4, 0x4d);
                    handle.set(JAVA_LONG, 8, inode);
                    handle.set(JAVA_LONG, 16, subvolume);
                    handle.set(JAVA_INT, 24, generation);
                    return Libc.OPEN_BY_HANDLE_AT.call(
                            directory.number(), handle, O_NONBLOCK_CLOEXEC);
                }));
    }

    /// Opens this directory for the calls that all file systems have.
    public PathHandle handle() throws IOException {
        return PathHandle.at(directory.path());
    }

    /// Returns whether the directory is on btrfs at all; every other call fails if it is not.
    public boolean isOnBtrfs() throws IOException {
        return directory.whileOpen(arena -> {
            var figures = arena.allocate(ARGUMENTS, Long.BYTES);
            Libc.FSTATFS.call(directory.number(), figures);
            return figures.get(JAVA_LONG, 0);
        })
                == MAGIC;
    }

    /// Returns the UUID of the file system, which names it in `/sys/fs/btrfs`.
    public UUID fileSystem() throws IOException {
        var answer = ask(FS_INFO, _ -> {}).order(ByteOrder.BIG_ENDIAN);
        return new UUID(answer.getLong(16), answer.getLong(24));
    }

    /// Returns the ID of the subvolume that contains the directory.
    public long subvolume() throws IOException {
        return ask(INO_LOOKUP, lookup -> lookup.set(JAVA_LONG, 8, ROOT_INODE)).getLong(0);
    }

    /// Returns the ID of the subvolume with this name in the directory. The name is resolved by
    /// path, so no container may control it.
    public long subvolumeNamed(byte[] name) throws IOException {
        try (var found =
                new BtrfsDirectory(
                        directory.whileOpen(arena ->
                                Libc.OPENAT.call(
                                        directory.number(),
                                        text(name, arena),
                                        O_NONBLOCK_CLOEXEC)))) {
            return found.subvolume();
        }
    }

    /// Returns the path of a directory within its subvolume, with one character per byte and a
    /// slash after each name.
    public String pathOf(long subvolume, long inode) throws IOException {
        var answer =
                ask(
                        INO_LOOKUP,
                        lookup -> {
                            lookup.set(JAVA_LONG, 0, subvolume);
                            lookup.set(JAVA_LONG, 8, inode);
                        });
        return MemorySegment.ofBuffer(answer).getString(16, StandardCharsets.ISO_8859_1);
    }

    /// A subvolume within another one.
    ///
    /// @param parent the inode number of the directory that holds it
    /// @param rawName one character for each byte of its name
    public record Nested(long id, long parent, String rawName) {
        public byte[] name() {
            return rawName.getBytes(StandardCharsets.ISO_8859_1);
        }
    }

    /// Returns the subvolumes directly within a subvolume, ordered by ID.
    public List<Nested> nested(long subvolume) throws IOException {
        var found = new ArrayList<Nested>();
        for (var item : search(ROOT_TREE, subvolume, ROOT_REF)) {
            // Parses a struct btrfs_root_ref, which is followed by the subvolume's name.
            var name = new byte[Short.toUnsignedInt(item.content().getShort(16))];
            item.content().get(18, name);
            found.add(
                    new Nested(
                            item.offset(),
                            item.content().getLong(0),
                            new String(name, StandardCharsets.ISO_8859_1)));
        }
        return found;
    }

    public void createSubvolume(byte[] name) throws IOException {
        change(SUBVOL_CREATE, wanted -> put(name, wanted, Long.BYTES));
    }

    /// Takes a snapshot of a subvolume into this directory, durably. It has empty directories in
    /// the place of nested subvolumes.
    public void createSnapshot(BtrfsDirectory source, byte[] name, boolean readOnly)
            throws IOException {
        change(
                SNAP_CREATE_V2,
                wanted -> {
                    wanted.set(JAVA_LONG, 0, source.directory.number());
                    wanted.set(JAVA_LONG, FLAGS, readOnly ? READ_ONLY : 0);
                    put(name, wanted, NAME);
                });
    }

    /// Deletes a subvolume that has no nested ones and does not lie in a read-only one.
    public void deleteSubvolume(long id) throws IOException {
        change(
                SNAP_DESTROY_V2,
                wanted -> {
                    wanted.set(JAVA_LONG, FLAGS, BY_ID);
                    wanted.set(JAVA_LONG, NAME, id);
                });
    }

    /// Removes an empty directory from this one.
    public void removeDirectory(byte[] name) throws IOException {
        directory.whileOpen(arena ->
                Libc.UNLINKAT.call(directory.number(), text(name, arena), Fcntl.AT_REMOVEDIR));
    }

    /// Returns whether the subvolume whose root this is cannot be written to.
    public boolean isReadOnly() throws IOException {
        return (ask(SUBVOL_GETFLAGS, _ -> {}).getLong(0) & READ_ONLY) != 0;
    }

    public void setReadOnly(boolean readOnly) throws IOException {
        change(SUBVOL_SETFLAGS, flags -> flags.set(JAVA_LONG, 0, readOnly ? READ_ONLY : 0));
    }

    /// Starts committing the file system's current transaction, without waiting for the disk.
    public void startCommit() throws IOException {
        change(START_SYNC, _ -> {});
    }

    /// Enables quotas on the whole file system unless they are enabled, which starts a scan.
    public void enableQuotas() throws IOException {
        change(QUOTA_CTL, command -> command.set(JAVA_LONG, 0, 1));
    }

    /// Starts counting the bytes of all subvolumes anew, unless such a scan is running.
    public void startQuotaScan() throws IOException {
        try {
            change(QUOTA_RESCAN, _ -> {});
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.EINPROGRESS) {
                throw e;
            }
        }
    }

    public void awaitQuotaScan() throws IOException {
        change(QUOTA_RESCAN_WAIT, _ -> {});
    }

    /// Limits the bytes that a subvolume refers to, shared or not. Quotas must be enabled.
    ///
    /// @param bytes 0 for no limit
    public void limit(long subvolume, long bytes) throws IOException {
        change(
                QGROUP_LIMIT,
                wanted -> {
                    wanted.set(JAVA_LONG, 0, subvolume);
                    wanted.set(JAVA_LONG, 8, LIMIT_REFERENCED);
                    wanted.set(JAVA_LONG, 16, bytes == 0 ? NO_LIMIT : bytes);
                });
    }

    /// Deletes the quota group of a deleted subvolume.
    public void deleteQuotaGroup(long subvolume) throws IOException {
        change(QGROUP_CREATE, wanted -> wanted.set(JAVA_LONG, 8, subvolume));
    }

    private record Item(long offset, ByteBuffer content) {}

    /// Returns the items with one object ID and item type from a btrfs metadata tree, using the
    /// ioctl `TREE_SEARCH`.
    private List<Item> search(long tree, long object, int type) throws IOException {
        var found = new ArrayList<Item>();
        while (true) {
            var from = found.isEmpty() ? 0 : found.getLast().offset() + 1;
            var answer =
                    ask(
                            TREE_SEARCH,
                            key -> {
                                // Fills a btrfs_ioctl_search_key: the ranges of objects, offsets,
                                // transactions and types.
                                long[] ranges = {tree, object, object, from, -1, 0, -1};
                                MemorySegment.copy(ranges, 0, key, JAVA_LONG, 0, ranges.length);
                                key.set(JAVA_INT, 56, type);
                                key.set(JAVA_INT, 60, type);
                                key.set(JAVA_INT, 64, ARGUMENTS);
                            });
            var count = answer.getInt(64);
            if (count == 0) {
                return found;
            }
            // Parses the search results: each item follows a btrfs_ioctl_search_header and is
            // little-endian, as on disk.
            for (int i = 0, at = 104; i < count; i++) {
                var length = answer.getInt(at + 28);
                found.add(
                        new Item(
                                answer.getLong(at + 16),
                                answer.slice(at + 32, length).order(ByteOrder.LITTLE_ENDIAN)));
                at += 32 + length;
            }
        }
    }

    /// Runs an ioctl that may wait for the disk on its own platform thread, so that it does not pin
    /// a virtual thread's carrier.
    private void change(long request, Consumer<MemorySegment> arguments) throws IOException {
        DedicatedThread.call("btrfs", () -> ask(request, arguments));
    }

    private ByteBuffer ask(long request, Consumer<MemorySegment> arguments) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var structure = arena.allocate(ARGUMENTS, Long.BYTES);
            arguments.accept(structure);
            directory.whileOpen(_ -> Libc.IOCTL.call(directory.number(), request, structure));
            return ByteBuffer.wrap(structure.toArray(JAVA_BYTE)).order(ByteOrder.nativeOrder());
        }
    }

    private static MemorySegment text(byte[] name, Arena arena) {
        var text = arena.allocate(name.length + 1L);
        put(name, text, 0);
        return text;
    }

    private static void put(byte[] name, MemorySegment into, long offset) {
        MemorySegment.copy(name, 0, into, JAVA_BYTE, offset, name.length);
    }

    @Override
    public void close() {
        directory.close();
    }
}
