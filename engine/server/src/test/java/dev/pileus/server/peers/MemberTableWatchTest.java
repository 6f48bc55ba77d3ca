package dev.pileus.server.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.database.Statement;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Schema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberTableWatchTest {
    private static final String COSMETIC =
            "UPDATE nodes SET description = 'rack 4', revision = revision + 1";

    private final Semaphore reports = new Semaphore(0);
    @TempDir Path folder;
    private LocalDatabase database;

    @BeforeEach
    void open() {
        database = LocalDatabase.open(folder.resolve("global.db"), Schema.migrations());
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void reportsNamesStatesAndRolesAtOnce() throws InterruptedException {
        try (var changes = new MemberTableWatch(database, Duration.ofDays(1))) {
            changes.watch(reports::release);
            assertReported("UPDATE nodes SET name = 'node1'");
            assertReported("UPDATE nodes SET state = 2");
            assertReported("INSERT INTO nodes_roles (node_id, role) SELECT id, 1 FROM nodes");
        }
    }

    @Test
    void aDescriptionIsNoReasonToHurry() {
        var before = database.read(MemberTableWatch::essentials);
        write(COSMETIC);
        assertThat(database.read(MemberTableWatch::essentials)).isNotEmpty().isEqualTo(before);
    }

    @Test
    void reportsOtherEditsAfterTheDelay() throws InterruptedException {
        try (var changes = new MemberTableWatch(database, Duration.ofMillis(1))) {
            changes.watch(reports::release);
            assertReported("UPDATE nodes SET name = 'node1'");
            assertReported(COSMETIC);
        }
    }

    private void assertReported(String sql) throws InterruptedException {
        write(sql);
        assertThat(reports.tryAcquire(1, TimeUnit.MINUTES)).as(sql).isTrue();
    }

    private void write(String sql) {
        assertThat(database.write(Batch.of(Statement.of(sql).expecting(1))))
                .isInstanceOf(WriteOutcome.Applied.class);
    }
}
