package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.RandomAccessFile;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// [DurableFiles#sync] on a virtual thread.
class VirtualSyncTest {
    @TempDir Path folder;

    /// A pipe without a reader stands in for a slow disk.
    @Test
    @EnabledOnOs(OS.LINUX)
    void parksWhileTheKernelBlocks() throws Exception {
        var pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        var thread = Thread.startVirtualThread(new FutureTask<>(syncOf(pipe)));

        boolean parked =
                Retry.every(Duration.ofMillis(10))
                        .within(Duration.ofSeconds(30))
                        .until(() -> thread.getState() == Thread.State.WAITING);
        try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
            thread.join();
        }

        assertThat(parked).isTrue();
    }

    @Test
    void keepsAnInterrupt() throws Exception {
        var sync =
                new FutureTask<>(() -> {
                    Thread.currentThread().interrupt();
                    return syncOf(folder).call();
                });
        Thread.startVirtualThread(sync);

        assertThat(sync.get()).isTrue();
    }

    @Test
    void keepsTheKindOfAFailure() {
        var sync = new FutureTask<>(syncOf(folder.resolve("missing")));
        Thread.startVirtualThread(sync);

        assertThatThrownBy(sync::get).hasCauseExactlyInstanceOf(NoSuchFileException.class);
    }

    /// Returns a sync that tells whether its thread is interrupted afterwards.
    private static Callable<Boolean> syncOf(Path path) {
        return () -> {
            DurableFiles.sync(path);
            return Thread.interrupted();
        };
    }
}
