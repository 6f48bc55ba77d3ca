package dev.pileus.model.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackupRoomTest {
    private static final Map<String, Long> SIZES = Map.of("a", 10L, "b", 20L, "c", 30L);

    @Test
    void exportsOneAtATimeIfTheTwoLargestDoNotFit() {
        assertThat(room(SIZES, 0, measured(60)).exportsAtOnce("m1")).isEqualTo(2);
        assertThat(room(SIZES, 0, measured(50)).exportsAtOnce("m1")).isEqualTo(1);
        assertThat(verdicts(SIZES, measured(50))).endsWith("backup.room.member.fits");
    }

    @Test
    void refusesOnlyTheExportThatWouldFillTheDisk() {
        assertThat(room(SIZES, 0, measured(31)).refused()).containsOnlyKeys("c");
        assertThat(verdicts(SIZES, measured(31))).endsWith("backup.room.member.refused");
    }

    @Test
    void namesTheExportsThatWouldFitWithoutTheirSnapshot() {
        var room =
                new BackupRoom(
                        SIZES,
                        Set.of(),
                        0,
                        0,
                        OptionalLong.empty(),
                        false,
                        Map.of("m1", List.of("a", "b", "c")),
                        SIZES.keySet(),
                        Map.of(),
                        measured(31));

        assertThat(room.refused()).containsOnlyKeys("b", "c");
        assertThat(room.cramped()).containsExactly("b");
    }

    @Test
    void refusesAFolderThatIsSmallerThanTheLastArchives() {
        assertThat(room(SIZES, 60, Map.of()).obstacle()).isEmpty();
        assertThat(room(SIZES, 61, Map.of()).obstacle()).isPresent();
        assertThat(verdicts(Map.of("a", 61L), Map.of())).startsWith("backup.room.folder.short");
    }

    @Test
    void doesNotJudgeARepositoryByFullSizes() {
        var room =
                new BackupRoom(
                        SIZES,
                        Set.of(),
                        0,
                        60,
                        OptionalLong.of(1),
                        true,
                        Map.of(),
                        Set.of(),
                        Map.of(),
                        Map.of());

        assertThat(room.obstacle()).isEmpty();
        assertThat(room.remarks())
                .contains(Remark.neutral("backup.room.changes.free", new Phrase.Bytes(1)));
    }

    @Test
    void neverSaysThatSomethingUnknownFits() {
        assertThat(verdicts(SIZES, Map.of()))
                .containsExactly("backup.room.folder.fits", "backup.room.member.unknown");
        assertThat(verdicts(Map.of("a", 10L), measured(50)))
                .containsExactly("backup.room.folder.unsized", "backup.room.member.unknown");
        assertThat(verdicts(SIZES, Map.of("m1", new StagingSpace(1000, true))))
                .endsWith("backup.room.member.unknown");
    }

    private static Map<String, StagingSpace> measured(long free) {
        return Map.of("m1", new StagingSpace(free, false));
    }

    private static BackupRoom room(
            Map<String, Long> sizes, long required, Map<String, StagingSpace> free) {
        return new BackupRoom(
                sizes,
                Set.of(),
                3 - sizes.size(),
                required,
                OptionalLong.of(60),
                false,
                Map.of("m1", List.of("a", "b", "c")),
                Set.of(),
                Map.of(),
                free);
    }

    private static List<String> verdicts(Map<String, Long> sizes, Map<String, StagingSpace> free) {
        return room(sizes, 0, free).remarks().stream()
                .map(one -> ((Phrase.Keyed) one.headline()).key())
                .toList();
    }
}
