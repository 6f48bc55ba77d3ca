package dev.pileus.domain.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.ForgetfulDatabase;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.config.ConfigValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A value of the configuration stands for the name.
class VolumeMovesTest {
    private static final String NAME = "user.name";
    private static final long ROW = 7;

    @TempDir Path folder;
    private LocalDatabase database;
    private Held held;
    private PoolVolume before;
    private PoolVolume after;
    private PoolVolume elsewhere;

    @BeforeEach
    void open() throws IOException, InterruptedException {
        var given = new ArrayList<Held>();
        new KeyedLocks().alone(ROW, given::add);
        held = given.getFirst();
        database = TestDatabase.standalone(folder);
        database.write(
                Batch.builder()
                        .run("INSERT INTO config (key, value) VALUES (?, 'before')", NAME)
                        .build());
        before = volume("pool", "before");
        after = volume("pool", "after");
        elsewhere = volume("other", "after");
        for (var one : folders(before)) {
            Files.writeString(Files.createDirectories(one).resolve("f"), "precious");
        }
    }

    private PoolVolume volume(String pool, String name) {
        return PlainVolumes.in(folder).volume(pool, VolumeName.container(name));
    }

    private static List<Path> folders(PoolVolume volume) {
        return List.of(volume.path(), PlainVolumes.snapshot(volume, "s"));
    }

    private static boolean isUnfinished(PoolVolume... places) {
        return Stream.of(places).anyMatch(place -> VolumeMoves.aside(ROW, place).exists());
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void replacesALeftoverWithItsSnapshots() throws IOException {
        var leftover = VolumeMoves.aside(ROW, before);
        Files.createDirectories(leftover.path().resolve("stale"));
        Files.createDirectories(PlainVolumes.snapshot(leftover, "stale"));

        before.moveTo(leftover);

        assertThat(before.exists()).isFalse();
        assertThat(leftover.snapshots()).containsExactly("s");
        assertThat(leftover.path().resolve("stale")).doesNotExist();
        assertThat(leftover.path().resolve("f")).hasContent("precious");
    }

    @Test
    void keepsTheTargetIfTheSourceIsMissing() {
        VolumeMoves.aside(ROW, before).moveTo(before);

        assertThat(folders(before))
                .allSatisfy(one -> assertThat(one.resolve("f")).hasContent("precious"));
    }

    @Test
    void keepsAVolumeThatHasAppearedAtTheTarget() throws IOException {
        Files.writeString(Files.createDirectories(after.path()).resolve("f"), "other");

        move(0, after);

        assertOnly(after);
        assertThat(after.sibling(".kept.1.after").path().resolve("f")).hasContent("other");
    }

    @Test
    void takesTheFilesAlong() {
        move(0, after);
        assertThat(name()).isEqualTo("after");
        assertOnly(after);
    }

    @Test
    void takesTheFilesToAnotherPool() throws InterruptedException {
        moves(0).copy(
                        held,
                        before,
                        elsewhere,
                        List.of("s"),
                        VolumeSettings.DEFAULT,
                        PoolVolume::createCopyOf);
        move(0, elsewhere);
        assertOnly(elsewhere);
    }

    @Test
    void putsThemBackWhenTheAnswerIsLost() {
        assertThatThrownBy(() -> move(1, after)).isInstanceOf(NoLeaderException.class);
        assertThat(name()).isEqualTo("before");
        assertOnly(before);
    }

    @Test
    void keepsThemAsideUntilTheDatabaseSaysWhereTheyBelong() {
        assertThatThrownBy(() -> move(2, after))
                .isInstanceOf(NoLeaderException.class)
                .hasMessage("answer 1 is lost")
                .hasSuppressedException(new NoLeaderException("answer 2 is lost"));
        assertOnly();
        assertThat(isUnfinished(after)).isTrue();
        moves(0).finish(held, before, List.of(after));
        assertOnly(before);
        assertThat(isUnfinished(before, after)).isFalse();
    }

    @Test
    void deletesTheOtherCopyOnceItIsKnownWhichOneCounts() throws InterruptedException {
        moves(0).copy(
                        held,
                        before,
                        elsewhere,
                        List.of("s"),
                        VolumeSettings.DEFAULT,
                        PoolVolume::createCopyOf);
        assertThatThrownBy(() -> move(2, elsewhere)).isInstanceOf(NoLeaderException.class);
        moves(0).finish(held, elsewhere, List.of(before, elsewhere));
        assertOnly(elsewhere);
        assertThat(isUnfinished(before, elsewhere)).isFalse();
    }

    @Test
    void leavesEverythingWhenItCannotCopy() throws IOException {
        moves(0).setAside(held, before);
        // in the way of the second copy
        Files.createFile(
                Files.createDirectories(folder.resolve("other")).resolve("containers-snapshots"));
        assertThatThrownBy(() ->
                        moves(0).copy(
                                        held,
                                        before,
                                        elsewhere,
                                        List.of("s"),
                                        VolumeSettings.DEFAULT,
                                        PoolVolume::createCopyOf))
                .hasMessageContaining("snapshots");
        assertOnly(before);
        assertThat(folder.resolve("other/containers")).isEmptyDirectory();
    }

    private void assertOnly(PoolVolume... places) {
        for (var one : List.of(before, after, elsewhere)) {
            for (var path : folders(one)) {
                if (List.of(places).contains(one)) {
                    assertThat(path.resolve("f")).hasContent("precious");
                } else {
                    assertThat(path).doesNotExist();
                }
            }
        }
    }

    private void move(int lostAnswers, PoolVolume to) {
        moves(lostAnswers)
                .move(held, before, to, reader -> called("after"), reader -> called("before"));
    }

    private VolumeMoves moves(int lostAnswers) {
        return new VolumeMoves(new ForgetfulDatabase(database, lostAnswers));
    }

    private static Batch called(String name) {
        return Batch.builder().run("UPDATE config SET value = ? WHERE key = ?", name, NAME).build();
    }

    private String name() {
        return new ConfigValues(database).value(NAME);
    }
}
