package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/// Serializes starts with isolated ID maps across all members on the host, because an ID range
/// counts as free until a process uses it.
final class IdMapLock {
    private static final Path FILE = Path.of("/run/pileus-idmap.lock");

    /// Orders this process's threads, which cannot wait for each other's file locks.
    private static final Lock THREADS = new ReentrantLock();

    private IdMapLock() {}

    static <T> T holding(Supplier<T> start) {
        THREADS.lock();
        try (var file =
                        FileChannel.open(
                                FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            return start.get();
        } catch (IOException e) {
            throw new ApiException(500, "Cannot lock %s: %s".formatted(FILE, e.getMessage()));
        } finally {
            THREADS.unlock();
        }
    }
}
