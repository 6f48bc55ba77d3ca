package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileProblem.Kind;
import dev.pileus.runtime.files.RootedTree.FileErrors;
import dev.pileus.runtime.files.RootedTree.FileErrors.Work;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the file system calls of one instance on platform threads, with a timeout. Root in a
/// container can mount a file system that never responds, and a virtual thread blocked on it would
/// pin its carrier.
final class GuestCalls {
    private static final Logger LOG = LoggerFactory.getLogger(GuestCalls.class);

    /// Maximum number of calls in progress; further calls wait and fail after the timeout.
    private static final int MOST = 16;

    private final Duration timeout;
    private final Semaphore places = new Semaphore(MOST);
    private final Semaphore closing = new Semaphore(MOST);

    GuestCalls(Duration timeout) {
        this.timeout = timeout;
    }

    /// Wraps an open resource, so that it is closed only after all calls that use it.
    Handle handle(AutoCloseable opened) {
        return new Handle(opened);
    }

    /// Runs the work and waits for its result; a caller on a platform thread runs it directly. A
    /// resource that the work returns after a timeout or interrupt is closed.
    ///
    /// @throws FileProblem as [FileErrors#translatingErrors] does, and on timeout or interrupt
    <T> T run(Work<T> work) {
        if (!Thread.currentThread().isVirtual()) {
            return FileErrors.translatingErrors(work);
        }
        var result = new CompletableFuture<T>();
        try {
            awaitClosed();
            if (!places.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw timeoutError();
            }
            onThread(() -> {
                try {
                    result.complete(FileErrors.translatingErrors(work));
                } catch (RuntimeException | Error failure) {
                    result.completeExceptionally(failure);
                } finally {
                    places.release();
                }
            });
            return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            var _ = result.thenAccept(GuestCalls::close);
            throw timeoutError();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            var _ = result.thenAccept(GuestCalls::close);
            throw timeoutError();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new IllegalStateException(e.getCause());
        }
    }

    /// Blocks new calls while too many closes hang, since each holds a thread and a file
    /// descriptor.
    private void awaitClosed() throws InterruptedException {
        if (!closing.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw timeoutError();
        }
        closing.release();
    }

    /// Closes a resource, in the background if called on a virtual thread: closing can hang too.
    void release(AutoCloseable opened) {
        if (Thread.currentThread().isVirtual()) {
            onThread(() -> {
                closing.acquireUninterruptibly();
                try {
                    close(opened);
                } finally {
                    closing.release();
                }
            });
        } else {
            close(opened);
        }
    }

    /// Guards the calls that use an open resource. Closing waits for all of them, even those that
    /// timed out, because the descriptor number may be reused afterwards.
    final class Handle implements AutoCloseable {
        private final AutoCloseable opened;
        private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();
        private volatile boolean closed;

        private Handle(AutoCloseable opened) {
            this.opened = opened;
        }

        /// Runs a file system call on the open file or directory that this `Handle` guards, through
        /// [GuestCalls#run]. Fails once that has been closed.
        <T> T run(Work<T> work) {
            return GuestCalls.this.run(() -> {
                use.readLock().lock();
                try {
                    if (closed) {
                        throw new IOException("it has been closed");
                    }
                    return work.run();
                } finally {
                    use.readLock().unlock();
                }
            });
        }

        @Override
        public void close() {
            closed = true;
            release(() -> {
                use.writeLock().lock();
                try {
                    opened.close();
                } finally {
                    use.writeLock().unlock();
                }
            });
        }
    }

    private static void onThread(Runnable work) {
        Thread.ofPlatform().daemon().name("files").start(work);
    }

    private static void close(Object late) {
        if (late instanceof AutoCloseable opened) {
            try {
                opened.close();
            } catch (Exception e) {
                LOG.debug("A file of an instance was not closed in order", e);
            }
        }
    }

    private static FileProblem timeoutError() {
        return new FileProblem(Kind.IMPOSSIBLE, "the file system does not answer");
    }
}
