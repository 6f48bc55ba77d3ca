package dev.pileus.runtime.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.pileus.base.ThisSystem;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/// Functions of the C library (glibc 2.34 or newer). Arguments are `int`, `long`, `short` or, for
/// pointers, a [MemorySegment], as the function declares them. A call pins a virtual thread's
/// carrier, so blocking calls belong on a platform thread.
enum Libc {
    ACCEPT4("accept4", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT),
    BIND("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    CAPGET("capget", JAVA_INT, ADDRESS, ADDRESS),
    CAPSET("capset", JAVA_INT, ADDRESS, ADDRESS),
    CHMOD("chmod", JAVA_INT, ADDRESS, JAVA_INT),
    CLOSE("close", JAVA_INT, JAVA_INT),
    CONNECT("connect", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    FACCESSAT("faccessat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT),
    FALLOCATE("fallocate", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG),
    FCHOWNAT("fchownat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT),
    FCNTL("fcntl", JAVA_INT, 2, JAVA_INT, JAVA_INT, JAVA_INT),
    FSTATFS("fstatfs", JAVA_INT, JAVA_INT, ADDRESS),
    FTRUNCATE("ftruncate", JAVA_INT, JAVA_INT, JAVA_LONG),
    GETDENTS64("getdents64", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG),
    GETXATTR("getxattr", JAVA_LONG, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG),
    GRANTPT("grantpt", JAVA_INT, JAVA_INT),
    IOCTL("ioctl", JAVA_INT, 2, JAVA_INT, JAVA_LONG, ADDRESS),
    KILL("kill", JAVA_INT, JAVA_INT, JAVA_INT),
    LINKAT("linkat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT),
    LISTEN("listen", JAVA_INT, JAVA_INT, JAVA_INT),
    LISTXATTR("listxattr", JAVA_LONG, ADDRESS, ADDRESS, JAVA_LONG),
    LSEEK("lseek", JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT),
    MKDIRAT("mkdirat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    MKNODAT("mknodat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_LONG),
    MOUNT_SETATTR(
            "syscall", JAVA_LONG, 1, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_LONG),
    MOVE_MOUNT("syscall", JAVA_LONG, 1, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT),
    OPEN("open", JAVA_INT, 2, ADDRESS, JAVA_INT),
    OPENAT("openat", JAVA_INT, 3, JAVA_INT, ADDRESS, JAVA_INT),
    OPEN_BY_HANDLE_AT("open_by_handle_at", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    OPEN_TREE("syscall", JAVA_LONG, 1, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT),
    PIPE2("pipe2", JAVA_INT, ADDRESS, JAVA_INT),
    POLL("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
    POSIX_OPENPT("posix_openpt", JAVA_INT, JAVA_INT),
    PRCTL("prctl", JAVA_INT, 1, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
    PREAD("pread", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG),
    PTSNAME_R("ptsname_r", JAVA_INT, JAVA_INT, ADDRESS, JAVA_LONG),
    PWRITE("pwrite", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG),
    READ("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG),
    READLINKAT("readlinkat", JAVA_LONG, JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG),
    RECVMSG("recvmsg", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT),
    REMOVEXATTR("removexattr", JAVA_INT, ADDRESS, ADDRESS),
    RENAMEAT2("renameat2", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT),
    SEND("send", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT),
    SET_IDS("syscall", JAVA_LONG, 1, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT),
    SETNS("setns", JAVA_INT, JAVA_INT, JAVA_INT),
    SETFSGID("setfsgid", JAVA_INT, JAVA_INT),
    SETFSUID("setfsuid", JAVA_INT, JAVA_INT),
    SETXATTR("setxattr", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, JAVA_INT),
    SHUTDOWN("shutdown", JAVA_INT, JAVA_INT, JAVA_INT),
    SIGEMPTYSET("sigemptyset", JAVA_INT, ADDRESS),
    SIGFILLSET("sigfillset", JAVA_INT, ADDRESS),
    SOCKET("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT),
    SPAWN("posix_spawn", JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS),
    SPAWN_ACTIONS("posix_spawn_file_actions_init", JAVA_INT, ADDRESS),
    SPAWN_ACTIONS_END("posix_spawn_file_actions_destroy", JAVA_INT, ADDRESS),
    SPAWN_ATTRIBUTES("posix_spawnattr_init", JAVA_INT, ADDRESS),
    SPAWN_ATTRIBUTES_END("posix_spawnattr_destroy", JAVA_INT, ADDRESS),
    SPAWN_CHDIR("posix_spawn_file_actions_addchdir_np", JAVA_INT, ADDRESS, ADDRESS),
    SPAWN_CLOSE_FROM("posix_spawn_file_actions_addclosefrom_np", JAVA_INT, ADDRESS, JAVA_INT),
    SPAWN_DUP("posix_spawn_file_actions_adddup2", JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT),
    SPAWN_FLAGS("posix_spawnattr_setflags", JAVA_INT, ADDRESS, JAVA_SHORT),
    SPAWN_OPEN(
            "posix_spawn_file_actions_addopen",
            JAVA_INT,
            ADDRESS,
            JAVA_INT,
            ADDRESS,
            JAVA_INT,
            JAVA_INT),
    SPAWN_SIGDEFAULT("posix_spawnattr_setsigdefault", JAVA_INT, ADDRESS, ADDRESS),
    SPAWN_SIGMASK("posix_spawnattr_setsigmask", JAVA_INT, ADDRESS, ADDRESS),
    STATX("statx", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT, JAVA_INT, ADDRESS),
    SYMLINKAT("symlinkat", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS),
    SYNCFS("syncfs", JAVA_INT, JAVA_INT),
    SYSCALL("syscall", JAVA_LONG, 1, JAVA_LONG, JAVA_INT, ADDRESS, ADDRESS, JAVA_LONG),
    UMASK("umask", JAVA_INT, JAVA_INT),
    UMOUNT2("umount2", JAVA_INT, ADDRESS, JAVA_INT),
    UNLINKAT("unlinkat", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    UNLOCKPT("unlockpt", JAVA_INT, JAVA_INT),
    UNSHARE("unshare", JAVA_INT, JAVA_INT),
    UTIMENSAT("utimensat", JAVA_INT, JAVA_INT, ADDRESS, ADDRESS, JAVA_INT),
    WAITID("waitid", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    WAITPID("waitpid", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT),
    WRITE("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final VarHandle ERRNO = STATE.varHandle(PathElement.groupElement("errno"));

    /// Loaded with this class, since a function's first call may be in a container's mount
    /// namespace.
    private static final SymbolLookup LIBRARY = Linker.nativeLinker().defaultLookup();

    private final String function;

    @SuppressWarnings("ImmutableEnumChecker") // immutable, but not annotated
    private final FunctionDescriptor descriptor;

    private final int fixed;

    /// The function's method handle, adapted to `(MemorySegment, Object[])long`. Created at the
    /// first call, not at startup.
    @SuppressWarnings("ImmutableEnumChecker") // a cache; racing threads store equivalent handles
    private volatile @Nullable MethodHandle spreader;

    Libc(String function, MemoryLayout result, MemoryLayout... parameters) {
        this(function, result, -1, parameters);
    }

    /// Declares a function of the C library, which may be variadic.
    ///
    /// @param fixed how many parameters come before `...`, -1 when there is none

    Libc(String function, MemoryLayout result, int fixed, MemoryLayout... parameters) {
        this.function = function;
        this.descriptor = FunctionDescriptor.of(result, parameters);
        this.fixed = fixed;
    }

    @SuppressWarnings("restricted") // to call into the C library is what this class is for
    private MethodHandle link() {
        if (!ThisSystem.isLinux()) {
            // The same flags and system call numbers mean other things on macOS.
            throw new UnsupportedOperationException(function + " needs Linux");
        }
        var linker = Linker.nativeLinker();
        var errno = Linker.Option.captureCallState("errno");
        return linker.downcallHandle(
                LIBRARY.findOrThrow(function),
                descriptor,
                fixed < 0
                        ? new Linker.Option[] {errno}
                        : new Linker.Option[] {errno, Linker.Option.firstVariadicArg(fixed)});
    }

    /// Calls a function that returns -1 on failure and sets `errno`.
    long call(Object... arguments) throws ErrnoException {
        try (var arena = Arena.ofConfined()) {
            return callWith(newState(arena), arguments);
        }
    }

    /// Allocates the memory in which [#callWith] captures `errno`.
    static MemorySegment newState(Arena arena) {
        return arena.allocate(STATE);
    }

    /// Works as [#call] without allocating native memory.
    long callWith(MemorySegment state, Object... arguments) throws ErrnoException {
        var result = invoke(state, arguments);
        if (result < 0) {
            throw new ErrnoException(function, (int) ERRNO.get(state, 0L));
        }
        return result;
    }

    /// Calls a function that returns 0 on success and the error number on failure.
    void callForError(Object... arguments) throws ErrnoException {
        try (var arena = Arena.ofConfined()) {
            var error = (int) invoke(arena.allocate(STATE), arguments);
            if (error != 0) {
                throw new ErrnoException(function, error);
            }
        }
    }

    private long invoke(MemorySegment state, Object... arguments) {
        try {
            return (long) spreader().invokeExact(state, arguments);
        } catch (Throwable e) {
            throw new IllegalStateException(function + " cannot be called", e);
        }
    }

    private MethodHandle spreader() {
        var adapted = spreader;
        if (adapted == null) {
            adapted =
                    link().asSpreader(Object[].class, descriptor.argumentLayouts().size())
                            .asType(
                                    MethodType.methodType(
                                            long.class, MemorySegment.class, Object[].class));
            spreader = adapted;
        }
        return adapted;
    }
}
