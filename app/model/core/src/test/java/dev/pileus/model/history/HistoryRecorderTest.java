package dev.pileus.model.history;

import static dev.pileus.model.history.RecordingBench.LAPTOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.history.HistoryFault.Kind;
import dev.pileus.model.history.HistoryRecorder.Status;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The history file under faults, limits and several consoles.
class HistoryRecorderTest {
    @TempDir private Path folder;
    private RecordingBench bench;
    private Path file;

    @BeforeEach
    void prepare() {
        bench = new RecordingBench(folder.resolve("a ? b #1 履歴"));
        file = bench.store.path();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void onlyTheOwnerReadsTheFile() throws Exception {
        bench.open();
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void twoConsolesRecordEachEventOnceAndTheSecondTakesOver() throws Exception {
        var first = bench.open();
        var second = bench.open();
        start("a");
        assertThat(second.state().status()).isEqualTo(Status.ELSEWHERE);
        bench.event("instance-started", "/1.0/instances/b", LAPTOP);
        first.close();
        bench.show();
        start("c");
        assertThat(bench.lines()).containsExactly(started("a"), started("b"), started("c"));
    }

    @Test
    void aKilledConsoleLeavesAGapFromItsLastHeartbeat() throws Exception {
        bench.open();
        bench.run(Duration.ofMinutes(1));
        var left = Files.copy(file, folder.resolve("as it was left"));
        bench.close();
        Files.move(left, file, StandardCopyOption.REPLACE_EXISTING);
        bench.now = bench.now.plus(Duration.ofMinutes(10));
        bench.open();
        assertThat(bench.lines())
                .containsExactly(
                        "The console was not recording for 10 min: no net difference found");
    }

    @Test
    void setsAsideAFileThatIsNoDatabase() throws Exception {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "not a database, ".repeat(100));
        var recorder = bench.open();
        bench.show();
        start("a");
        assertThat(recorder.state().setAside().orElseThrow())
                .content()
                .startsWith("not a database");
        assertThat(bench.lines()).containsExactly(started("a"));
    }

    @Test
    void setsAsideAFileThatAReadFindsDamagedLater() throws Exception {
        var recorder = bench.open();
        startMany(500);
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(bytes.length() / 2);
            bytes.write(new byte[16_384]);
        }
        assertThatThrownBy(bench::lines).extracting("kind").isEqualTo(Kind.DAMAGED);
        bench.show();
        bench.show();
        start("a");
        assertThat(recorder.state().setAside().orElseThrow()).isNotEmptyFile();
        assertThat(bench.lines()).containsExactly(started("a"));
    }

    @Test
    void leavesANewerFileUntouched() throws Exception {
        bench.open();
        bench.close();
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + file.toUri())) {
            Sql.run(database, "PRAGMA user_version = 2");
        }
        var bytes = Files.readAllBytes(file);
        var recorder = bench.open();
        bench.run(Duration.ofMinutes(1));
        assertThat(recorder.state().fault().orElseThrow().kind()).isEqualTo(Kind.NEWER);
        assertThatThrownBy(bench::lines).extracting("kind").isEqualTo(Kind.NEWER);
        bench.close();
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void aFullDiskLosesNothingRecordedAndEndsWithAGap() throws Exception {
        var disk = new SmallDisk();
        var recorder = bench.open(disk);
        start("a");
        disk.full = true;
        bench.instance("new", "node1", 103, Map.of());
        bench.run(Duration.ofMinutes(3));
        assertThat(recorder.state().fault().orElseThrow().kind()).isEqualTo(Kind.FULL);
        assertThat(bench.lines()).containsExactly(started("a"));
        disk.full = false;
        bench.run(Duration.ofSeconds(10));
        start("b");
        assertThat(bench.lines())
                .containsExactly(
                        started("a"),
                        "The history could not be written for 3 min: 1 instance is new",
                        started("b"));
    }

    @Test
    void recordsOnceAnUnusableFolderCanBeCreated() throws Exception {
        Files.writeString(file.getParent(), "a file");
        var recorder = bench.open();
        assertThat(recorder.state().fault().orElseThrow().kind()).isEqualTo(Kind.UNWRITABLE);
        Files.delete(file.getParent());
        bench.run(Duration.ofSeconds(10));
        assertThat(recorder.state().status()).isEqualTo(Status.RECORDING);
    }

    @Test
    void staysWithinItsSizeByDroppingTheOldest() throws Exception {
        long limit = 200_000;
        bench.open(limit);
        start("oldest");
        for (int round = 0; round < 30; round++) {
            startMany(100);
            assertThat(Files.size(file)).isLessThanOrEqualTo(limit);
        }
        start("newest");
        assertThat(bench.lines())
                .hasSizeGreaterThan(300)
                .endsWith(started("newest"))
                .doesNotContain(started("oldest"));
        assertThat(bench.store.periods().getFirst().start())
                .isBeforeOrEqualTo(bench.entries().getFirst().at());
    }

    @Test
    void tooManyEventsLeaveAGap() throws Exception {
        bench.open();
        for (int count = 0; count <= HistoryRecorder.QUEUED; count++) {
            bench.event("network-created", "/1.0/networks/lan", LAPTOP);
        }
        bench.show();
        assertThat(bench.lines()).anyMatch(line -> line.startsWith("Too many events arrived"));
    }

    @Test
    void staysOffAcrossRestartsAndDeletesEverything() throws Exception {
        var first = bench.open();
        start("a");
        first.turn(false);
        start("b");
        bench.close();
        var second = bench.open();
        bench.run(Duration.ofMinutes(2));
        second.turn(true);
        assertThat(bench.lines())
                .containsExactly(
                        started("a"), "Recording was off for 2 min: no net difference found");
        bench.open().delete();
        bench.show();
        start("c");
        assertThat(bench.lines()).containsExactly(started("c"));
    }

    private void start(String name) {
        bench.event("instance-started", "/1.0/instances/" + name, LAPTOP);
        bench.show();
    }

    private void startMany(int count) {
        for (int number = 0; number < count; number++) {
            bench.event("instance-started", "/1.0/instances/i" + number, LAPTOP);
        }
        bench.show();
    }

    private static String started(String name) {
        return "Started instance " + name + " @laptop-ops";
    }

    /// While it is full, limits the file's pages and then needs more of them.
    private static final class SmallDisk implements HistoryTrack {
        private boolean full;

        @Override
        public void createTables(Connection database) throws SQLException {
            Sql.run(database, "CREATE TABLE IF NOT EXISTS filler (bytes BLOB)");
        }

        @Override
        public void begin(Connection database, Instant at, ClusterImage image) throws SQLException {
            if (full) {
                Sql.run(database, "PRAGMA max_page_count = 1");
                Sql.run(database, "INSERT INTO filler VALUES (zeroblob(100000))");
            }
        }

        @Override
        public void record(Connection database, Instant at, ClusterUpdate update)
                throws SQLException {
            begin(database, at, update.image());
        }

        @Override
        public void prune(Connection database, Instant oldest) {}
    }
}
