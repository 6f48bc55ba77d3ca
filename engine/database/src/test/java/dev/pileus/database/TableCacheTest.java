package dev.pileus.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.local.LocalDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableCacheTest {
    private static final Set<String> TABLES = Set.of("members");

    @TempDir Path folder;
    private LocalDatabase database;

    @BeforeEach
    void open() {
        database = LocalDatabase.open(folder.resolve("local.db"), Example.SCHEMA);
    }

    @AfterEach
    void close() {
        database.close();
    }

    /// Otherwise a certificate that was revoked meanwhile would stay trusted.
    @Test
    void whoWasOvertakenByAChangeHidesItFromNobody() throws Exception {
        var hasRead = new CountDownLatch(1);
        var goOn = new Semaphore(0);
        var isFirst = new AtomicBoolean(true);
        var cache =
                new TableCache<>(
                        database,
                        TABLES,
                        reader -> {
                            var names = names(reader);
                            if (isFirst.getAndSet(false)) {
                                hasRead.countDown();
                                goOn.acquireUninterruptibly();
                            }
                            return names;
                        });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var slow = threads.submit(cache::get);
            hasRead.await();
            database.write(Batch.of(Example.member(1, "node1")));
            assertThat(cache.get()).containsExactly("node1");
            goOn.release();
            slow.get();
        }
        assertThat(cache.get()).containsExactly("node1");
    }

    @Test
    void remembersWhileTheDatabaseDoesNotAnswer() {
        var answers = new AtomicBoolean();
        var cache = new TableCache<>(database, TABLES, reader -> namesIf(answers.get(), reader));
        assertThatThrownBy(cache::get).isInstanceOf(DatabaseException.class);
        answers.set(true);
        assertThat(cache.get()).isEmpty();
        answers.set(false);
        database.write(Batch.of(Example.member(1, "node1")));
        assertThat(cache.get()).isEmpty();
        answers.set(true);
        assertThat(cache.get()).containsExactly("node1");
    }

    private List<String> namesIf(boolean answers, Reader reader) {
        if (!answers) {
            throw new DatabaseException("no leader");
        }
        return names(reader);
    }

    private static List<String> names(Reader reader) {
        return reader.select("SELECT name FROM members").list(row -> row.text("name"));
    }
}
