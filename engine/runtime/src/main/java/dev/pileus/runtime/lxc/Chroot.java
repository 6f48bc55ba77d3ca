package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets liblxc tools run when the daemon is in a chroot. The kernel denies user namespaces to a
/// process whose root differs from that of its mount namespace, so each tool gets a new mount
/// namespace whose root is the chroot.
final class Chroot {
    private static final Logger LOG = LoggerFactory.getLogger(Chroot.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String UNSHARE = "/usr/bin/unshare";

    /// The prefix that runs a liblxc tool in a new mount namespace whose root is the daemon's
    /// chroot directory. `nsenter` leaves the chroot but keeps it as the working directory, and the
    /// shell script makes that the root with `pivot_root`. Its `cd` uses the full path, which
    /// resolves to the topmost mount, whereas `.` would not.
    private static final List<String> LEAVING =
            List.of(
                    UNSHARE,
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

    private static final Probe HOST = new Probe(Chroot::works);

    private Chroot() {}

    /// Returns whether the daemon is in a chroot, so that [#outside] wraps commands; their working
    /// directory is then `/`.
    static boolean isNeeded() {
        return HOST.isInChroot();
    }

    /// Wraps a command, where necessary, so that it can create user namespaces.
    ///
    /// @param command begins with the path of a program
    static List<String> outside(List<String> command) {
        return isNeeded() ? leaving(command) : command;
    }

    private static List<String> leaving(List<String> command) {
        return Stream.concat(LEAVING.stream(), command.stream()).toList();
    }

    private static boolean works(List<String> command) throws InterruptedException {
        return Files.isExecutable(Path.of(UNSHARE))
                && HostProgram.of(command).run(TIMEOUT).succeeded();
    }

    /// Runs one of the test commands that detect whether the daemon is in a chroot.
    @FunctionalInterface
    interface Trial {
        /// Runs a test command of the chroot detection, and returns whether it succeeds.
        ///
        /// @throws ApiException if it cannot be started or exceeds the timeout
        boolean works(List<String> command) throws InterruptedException;
    }

    /// Detects a chroot on first use, and caches the answer. Thread-safe.
    static final class Probe {
        /// Guards the chroot detection, which runs on first use. In a static initializer, waiting
        /// virtual threads would pin their carriers and starve the threads that read the output of
        /// its test commands.
        private final ReentrantLock asking = new ReentrantLock();

        private final Trial trial;
        private @Nullable Boolean answer;

        Probe(Trial trial) {
            this.trial = trial;
        }

        /// Returns whether the daemon runs in a chroot. Returns false if the detection is
        /// interrupted or cannot finish; the next call repeats it.
        boolean isInChroot() {
            asking.lock();
            try {
                if (answer == null) {
                    answer =
                            !trial.works(List.of(UNSHARE, "--user", "true"))
                                    && trial.works(leaving(List.of("true")));
                }
                return answer;
            } catch (ApiException e) {
                LOG.warn("Cannot tell whether the daemon is in a chroot: {}", e.text());
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            } finally {
                asking.unlock();
            }
        }
    }
}
