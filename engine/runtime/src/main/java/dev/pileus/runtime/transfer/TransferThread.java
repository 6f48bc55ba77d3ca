package dev.pileus.runtime.transfer;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Runs a directory walk on a platform thread, since its system calls would pin a virtual thread's
/// carrier.
final class TransferThread {
    /// The thread's stack size: enough for two nested recursions through [Wire#DEEPEST]
    /// directories.
    private static final long STACK_BYTES = 16L << 20;

    private final Thread thread;
    private volatile @Nullable IOException failure = new IOException("the transfer has crashed");

    @FunctionalInterface
    interface Walk {
        void run() throws IOException;
    }

    /// Starts a directory walk on a new daemon thread.
    TransferThread(Walk walk) {
        thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("transfer")
                        .stackSize(STACK_BYTES)
                        .unstarted(() -> run(walk));
        thread.start();
    }

    private void run(Walk walk) {
        try {
            walk.run();
            failure = null;
        } catch (IOException e) {
            failure = e;
        }
    }

    /// Waits for the walk and throws what it threw. An interrupt cancels it.
    void await() throws IOException, InterruptedException {
        try {
            thread.join();
        } catch (InterruptedException e) {
            cancel();
            throw e;
        }
        var failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /// Interrupts the walk and waits until it has closed its files, which would keep a volume busy.
    void cancel() {
        var interrupted = false;
        thread.interrupt();
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
