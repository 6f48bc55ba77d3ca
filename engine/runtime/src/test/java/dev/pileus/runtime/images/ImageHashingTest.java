package dev.pileus.runtime.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageHashingTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void letsRequestsRunWhileEveryProcessorHashes(@TempDir Path folder) throws Exception {
        var image = folder.resolve("image");
        int carriers = Runtime.getRuntime().availableProcessors();
        var begun = new CountDownLatch(carriers);
        try (var sparse = new RandomAccessFile(image.toFile(), "rw");
                var imports = Executors.newVirtualThreadPerTaskExecutor()) {
            sparse.setLength(1L << 40);
            try {
                for (int started = 0; started < carriers; started++) {
                    imports.execute(
                            () -> ImageFolder.Hashing.of(List.of(image), _ -> begun.countDown()));
                }
                assertThat(begun.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

                for (int sent = 0; sent < 20; sent++) {
                    assertThat(request()).succeedsWithin(TIMEOUT);
                }
            } finally {
                sparse.setLength(0); // ends the hashing
            }
        }
    }

    /// Comes from a new platform thread, since the sender decides the scheduler's queue.
    private static CompletableFuture<Void> request() {
        return CompletableFuture.runAsync(
                () -> {}, task -> Thread.ofPlatform().start(() -> Thread.startVirtualThread(task)));
    }
}
