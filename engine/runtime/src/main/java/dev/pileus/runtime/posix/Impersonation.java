package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/// Makes file system calls with the rights of a [SuspendedThread], so that the kernel checks them.
///
/// A thread of the JVM cannot join a user namespace. It takes the caller's IDs and groups instead,
/// and has the caller's `CAP_DAC_*` only for calls on a file whose owner and group are mapped in
/// the caller's namespace, which is the kernel's own rule. Each call therefore names one open file
/// and at most one path component.
public final class Impersonation {
    private static final int CAPABILITY_VERSION_3 = 0x2008_0522;
    private static final int W_OK = 2;

    private final SuspendedThread caller;
    private final ThreadCredentials credentials;
    private final Predicate<FileStatus> mapped;

    private Impersonation(
            SuspendedThread caller, ThreadCredentials credentials, Predicate<FileStatus> mapped) {
        this.caller = caller;
        this.credentials = credentials;
        this.mapped = mapped;
    }

    /// Calls that are made for the suspended thread.
    @FunctionalInterface
    public interface Task {
        void run(Impersonation rights) throws IOException;
    }

    /// Runs a task on a thread of its own, and waits for it.
    ///
    /// @param mapped tests whether a file's owner and group exist in the caller's user namespace
    public static void run(SuspendedThread caller, Predicate<FileStatus> mapped, Task task)
            throws IOException {
        var rights = new Impersonation(caller, caller.credentials(), mapped);
        MountView.DedicatedThread.call(
                "intercepted-call",
                () -> {
                    rights.assume();
                    task.run(rights);
                    return true;
                });
    }

    /// Calls `setgroups` directly, since the C library would apply it to all threads.
    private void assume() throws IOException {
        long setgroups =
                switch (System.getProperty("os.arch")) {
                    case "amd64" -> 116;
                    case "aarch64", "riscv64" -> 159;
                    default -> throw new ErrnoException("setgroups", ErrnoException.ENOSYS);
                };
        var groups = credentials.groups().stream().mapToInt(Long::intValue).toArray();
        try (var arena = Arena.ofConfined()) {
            Libc.SYSCALL.call(
                    setgroups,
                    groups.length,
                    arena.allocateFrom(ValueLayout.JAVA_INT, groups),
                    MemorySegment.NULL,
                    0L);
        }
        Libc.UNSHARE.call(MountView.CLONE_FS);
        Libc.UMASK.call(credentials.umask());
        new FileStatus.FileIdentity(credentials.uid(), credentials.gid()).assume();
    }

    /// Resolves a path as the caller would.
    ///
    /// @param from the caller's descriptor of the directory at which a relative path starts
    /// @param follow whether to follow a symbolic link in the last component
    public Descriptor find(int from, String path, boolean follow) throws IOException {
        try (var root = caller.root();
                var start = path.startsWith("/") ? caller.root() : caller.file(from)) {
            return new PathWalk(this, root, credentials.uid()).resolve(start, path, follow);
        }
    }

    /// Opens one entry of a directory without following it.
    Descriptor lookUp(Descriptor directory, String name) throws IOException {
        return new Descriptor(
                call(
                        directory,
                        0,
                        arena ->
                                Libc.OPENAT.call(
                                        directory.number(),
                                        text(arena, name),
                                        Fcntl.O_PATH | Fcntl.O_NOFOLLOW | Fcntl.O_CLOEXEC)));
    }

    /// Creates a device node, with the host's `CAP_MKNOD` as the only added right.
    public void makeDevice(Descriptor directory, String name, DeviceNumber device, int permissions)
            throws IOException {
        caller.requireWaiting();
        call(
                directory,
                ThreadCredentials.CAP_MKNOD,
                arena ->
                        Libc.MKNODAT.call(
                                directory.number(),
                                text(arena, name),
                                device.mode(permissions),
                                device.encode()));
    }

    /// Sets a `trusted.*` attribute. The kernel checks no permission for those, so this requires a
    /// file that belongs to the caller's namespace and that the caller may write.
    public void setTrusted(Descriptor file, String name, String value, int flags)
            throws IOException {
        if (!mapped.test(FileStatus.of(file))) {
            throw new ErrnoException("setxattr", ErrnoException.EPERM);
        }
        call(
                file,
                0,
                arena ->
                        Libc.FACCESSAT.call(
                                file.number(),
                                text(arena, ""),
                                W_OK,
                                Fcntl.AT_EACCESS | Fcntl.AT_EMPTY_PATH));
        caller.requireWaiting();
        call(
                file,
                ThreadCredentials.CAP_SYS_ADMIN,
                arena ->
                        Libc.SETXATTR.call(
                                text(arena, file.path().toString()),
                                text(arena, name),
                                text(arena, value),
                                (long) value.length(),
                                flags));
    }

    /// Lowers the effective capabilities for one call only, since the JVM needs them to load
    /// classes.
    private long call(Descriptor file, long added, Descriptor.Call call) throws IOException {
        KernelFiles.refuse(file);
        var own =
                mapped.test(FileStatus.of(file))
                        ? credentials.capabilities() & ThreadCredentials.CAP_DAC
                        : 0;
        return file.whileOpen(arena -> {
            var header = arena.allocateFrom(ValueLayout.JAVA_INT, CAPABILITY_VERSION_3, 0);
            // The effective, permitted and inheritable sets: their low words, then the high.
            var full = arena.allocate(ValueLayout.JAVA_INT, 6);
            Libc.CAPGET.call(header, full);
            var lowered = arena.allocate(ValueLayout.JAVA_INT, 6).copyFrom(full);
            lowered.setAtIndex(ValueLayout.JAVA_INT, 0, (int) (own | added));
            lowered.setAtIndex(ValueLayout.JAVA_INT, 3, 0);
            Libc.CAPSET.call(header, lowered);
            try {
                return call.run(arena);
            } finally {
                Libc.CAPSET.call(header, full);
            }
        });
    }

    private static MemorySegment text(Arena arena, String bytes) {
        return arena.allocateFrom(bytes, StandardCharsets.ISO_8859_1);
    }
}
