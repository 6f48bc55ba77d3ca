package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostProgram;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets liblxc tools run when the daemon is in a chroot. The kernel denies user namespaces to a
/// process whose root differs from that of its mount namespace, so each tool gets a new mount
/// namespace whose root is the chroot.
final class Chroot {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The command prefix. `nsenter` leaves the chroot but keeps it as the working directory; host
    /// programs then make it the root. The `cd` uses the full path, which resolves to the topmost
    /// mount, whereas `.` would not.
    private static final List<String> LEAVING =
            List.of(
                    "/usr/bin/unshare",
                    "--mount",
                    "--propagation=unchanged",
                    "/usr/bin/nsenter",
                    "--mount=/proc/self/ns/mnt",
                    "--wd=/",
                    "/bin/sh",
                    "-ec",
                    """
                    mount --make-rprivate /
                    mount --rbind . .
                    cd "$(pwd -P)"
                    pivot_root . .
                    umount -l .
                    exec chroot . "$@"
                    """,
                    "sh");

    private Chroot() {}

    /// Guards the lazy probe of whether the daemon is in a chroot. In a static initializer, waiting
    /// virtual threads would pin their carriers and starve the threads that read the probe's
    /// output.
    private static final ReentrantLock ASKING = new ReentrantLock();

    private static @Nullable List<String> prefix;

    /// Returns the command prefix, empty if none is needed. Probes the host once, on first use.
    private static List<String> prefix() {
        ASKING.lock();
        try {
            if (prefix == null) {
                prefix =
                        !works(List.of("unshare", "--user", "true"))
                                        && works(leaving(List.of("true")))
                                ? LEAVING
                                : List.of();
            }
            return prefix;
        } finally {
            ASKING.unlock();
        }
    }

    /// Returns whether the daemon is in a chroot, so that [#outside] wraps commands; their working
    /// directory is then `/`.
    static boolean isNeeded() {
        return !prefix().isEmpty();
    }

    /// Wraps a command, where necessary, so that it can create user namespaces.
    ///
    /// @param command begins with the path of a program
    static List<String> outside(List<String> command) {
        return prefix().isEmpty() ? command : leaving(command);
    }

    private static List<String> leaving(List<String> command) {
        return Stream.concat(LEAVING.stream(), command.stream()).toList();
    }

    private static boolean works(List<String> command) {
        try {
            return HostProgram.of(command).run(TIMEOUT).well();
        } catch (ApiException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
