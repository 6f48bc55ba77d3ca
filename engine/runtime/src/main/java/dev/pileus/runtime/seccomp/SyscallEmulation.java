package dev.pileus.runtime.seccomp;

import dev.pileus.runtime.files.FileOwners;
import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.DeviceNumber;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.FileSystemStatus;
import dev.pileus.runtime.posix.Impersonation;
import dev.pileus.runtime.posix.SuspendedThread;
import dev.pileus.runtime.posix.ThreadCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;

/// Decides and performs one intercepted call. Its arguments are copied once, so the caller cannot
/// change them after the check. A call that is not allowed goes back to the kernel, which treats it
/// as without interception.
final class SyscallEmulation {
    /// The devices null, zero, full, random, urandom, tty and console.
    private static final Set<DeviceNumber> HARMLESS =
            Set.of(
                    DeviceNumber.character(1, 3),
                    DeviceNumber.character(1, 5),
                    DeviceNumber.character(1, 7),
                    DeviceNumber.character(1, 8),
                    DeviceNumber.character(1, 9),
                    DeviceNumber.character(5, 0),
                    DeviceNumber.character(5, 1));

    private static final String OPAQUE = "trusted.overlay.opaque";
    private static final String YES = "y";

    private final SeccompMessage message;
    private final SuspendedThread caller;

    SyscallEmulation(SeccompMessage message) {
        this.message = message;
        this.caller = message.caller();
    }

    /// Returns the reply to the LXC monitor.
    byte[] run() {
        try {
            var syscall = message.syscall();
            if (syscall.isEmpty()) {
                return message.passOn();
            }
            return switch (syscall.get()) {
                case MKNOD -> mknod(SuspendedThread.AT_FDCWD, 0);
                case MKNODAT -> mknod((int) message.argument(0), 1);
                case SETXATTR, LSETXATTR, FSETXATTR -> setxattr(syscall.get());
            };
        } catch (IOException unreadable) {
            // The caller has ended, or has passed a bad address, which the kernel reports.
            return message.passOn();
        }
    }

    /// Emulates a call whose path, mode and device are the arguments from index `first` on.
    private byte[] mknod(int from, int first) throws IOException {
        var mode = (int) message.argument(first + 1);
        var device =
                DeviceNumber.decode(mode, message.argument(first + 2)).filter(HARMLESS::contains);
        if (device.isEmpty() || !isCapable(ThreadCredentials.CAP_MKNOD)) {
            return message.passOn();
        }
        var path = caller.string(message.argument(first));
        var name = path.lastIndexOf('/') + 1;
        return perform(rights -> {
            try (var directory = rights.find(from, path.substring(0, name) + ".", true)) {
                refuseOwnTmpfs(directory);
                rights.makeDevice(directory, path.substring(name), device.get(), mode);
            }
        });
    }

    /// Refuses a tmpfs that the container mounted for devices. The kernel opens no node there, and
    /// systemd and container runtimes fall back to a bind mount only if `mknod` fails.
    private void refuseOwnTmpfs(Descriptor directory) throws IOException {
        var fileSystem = FileSystemStatus.of(directory);
        if (fileSystem.isTmpfs()
                && !fileSystem.isNodev()
                && !Files.getAttribute(directory.path(), "unix:dev")
                        .equals(Files.getAttribute(message.init().resolve("root"), "unix:dev"))) {
            throw new ErrnoException("mknod", ErrnoException.EPERM);
        }
    }

    private byte[] setxattr(Syscall syscall) throws IOException {
        if (!isCapable(ThreadCredentials.CAP_SYS_ADMIN)
                || !caller.string(message.argument(1)).equals(OPAQUE)
                || message.argument(3) != 1
                || !caller.bytes(message.argument(2), 1).equals(YES)) {
            return message.passOn();
        }
        var path = syscall == Syscall.FSETXATTR ? "." : caller.string(message.argument(0));
        var from =
                syscall == Syscall.FSETXATTR ? (int) message.argument(0) : SuspendedThread.AT_FDCWD;
        return perform(rights -> {
            try (var file = rights.find(from, path, syscall == Syscall.SETXATTR)) {
                rights.setTrusted(file, OPAQUE, YES, (int) message.argument(4));
            }
        });
    }

    /// Returns whether the caller has a capability in the container's own user namespace. One in a
    /// nested namespace does not count, since every user can create such a namespace.
    private boolean isCapable(long capability) throws IOException {
        return caller.credentials().has(capability)
                && Files.isSameFile(
                        caller.directory().path().resolve("ns/user"),
                        message.init().resolve("ns/user"));
    }

    private byte[] perform(Impersonation.Task task) throws IOException {
        try {
            Impersonation.run(caller, FileOwners.of(caller.directory().path())::knows, task);
            return message.result(0);
        } catch (ErrnoException e) {
            return message.result(e.errno());
        }
    }
}
