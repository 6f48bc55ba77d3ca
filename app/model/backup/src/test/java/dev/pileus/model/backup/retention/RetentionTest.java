package dev.pileus.model.backup.retention;

import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static dev.pileus.model.backup.retention.ArchiveFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupDeletion;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
    @TempDir Path folder;

    @Test
    void anArchiveTakenDuringADeletionReplacesNoOlderOne() throws IOException {
        var deleted = new BackupOmission(BackupOmission.Reason.DELETED, "default/web", "");
        var backups =
                List.of(
                        ArchiveFixture.backup(
                                folder,
                                1,
                                BackupScope.EVERYTHING,
                                List.of(deleted),
                                List.of("web")),
                        ArchiveFixture.write(folder, 2, "web"),
                        ArchiveFixture.write(folder, 3, "web"));
        var selection =
                new RetentionSelection(
                        backups,
                        new RetentionPolicy(1, 0, 0, 0),
                        ArchiveFixture.CLOCK,
                        BackupWorth.UNTESTED,
                        (_, _) -> true);

        assertThat(selection.decide())
                .map(RetentionDecision::isKept)
                .containsExactly(true, true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "2,0,0,0,UTC,ab",
        "0,3,0,0,UTC,acd",
        "0,3,0,0,Asia/Tokyo,abd",
        "0,0,3,0,UTC,ace",
        "0,0,0,2,UTC,ad",
        "0,0,0,3,UTC,adf",
        "0,0,0,-1,UTC,adf",
        "1,1,1,1,UTC,a"
    })
    void countsPeriodsThatHaveABackup(
            int last, int daily, int weekly, int monthly, ZoneId zone, String expected) {
        // a and b on a Monday; c and d in the week that spans the new year.
        var times =
                Stream.of(
                                "2027-01-04T20",
                                "2027-01-04T02",
                                "2027-01-03T23",
                                "2026-12-28T02",
                                "2026-12-09T02",
                                "2026-12-08T02")
                        .map(hour -> Instant.parse(hour + ":00:00Z"))
                        .toList();

        assertThat(new RetentionPolicy(last, daily, weekly, monthly).select(times, zone))
                .containsOnlyKeys(
                        expected.chars().mapToObj(letter -> times.get(letter - 'a')).toList());
    }

    @Test
    void saysWhyEachIsKept() throws IOException {
        write(folder, -24, "web:2");
        write(folder, 1, "web:2");
        var superseded = write(folder, 2, "web:2");
        write(folder, 3, "web:1");

        assertThat(keepOne().decide((_, _) -> {}))
                .map(one -> ENGLISH.text(one.why()))
                .containsExactly(
                        "not counted: dated in the future", "last", "", "last copy of web");
        assertThat(Path.of(superseded.location())).exists();
        assertThat(prune()).contains("Deleted 1 backup, and kept 3.", "1 backup is kept only for");
        assertThat(folder).isDirectoryNotContaining("glob:**/" + superseded.id() + "*");
    }

    @Test
    void aDamagedSurvivorGivesItsPlaceToTheNextBackup() throws IOException {
        ArchiveFixture.flip(write(folder, 1, "web"));
        var good = write(folder, 2, "web");
        write(folder, 3, "web");

        assertThat(prune()).contains("is damaged", "Deleted 1 backup");
        assertThat(Path.of(good.location())).exists();
        assertThat(new BackupFolder(folder).read("latest").state())
                .isEqualTo(StoredBackup.State.DAMAGED);
    }

    @Test
    void leavesWhatItDidNotWrite(@TempDir Path elsewhere) throws IOException {
        write(folder, 1, "web");
        var old = Path.of(write(folder, 2, "web").location());
        var outside = write(elsewhere, 3, "web");
        Files.writeString(old.resolve("instances/notes.txt"), "mine");
        Files.createSymbolicLink(old.resolve("link"), elsewhere);
        Files.createSymbolicLink(folder.resolve(outside.id()), Path.of(outside.location()));
        Files.createSymbolicLink(
                folder.resolve(outside.id() + ".deleted"), Path.of(outside.location()));
        Files.writeString(
                Path.of(write(folder, 4, "web").location()).resolve("manifest.json"),
                "{\"version\":4}");
        Files.writeString(
                Path.of(write(folder, 5, "web").location()).resolve("manifest.json"), "{");

        assertThat(prune()).contains("Deleted 1 backup, and kept 3.", "did not write");
        var left = Path.of(old + ".deleted");
        try (var files = Files.walk(left)) {
            assertThat(files.map(file -> left.relativize(file).toString()))
                    .containsOnly("", "link", "instances", "instances/notes.txt");
        }
        assertThat(BackupVerifier.verify(outside, _ -> {})).isEmpty();
    }

    @Test
    void finishesADeletionThatWasKilled() throws IOException {
        var old = write(folder, 2, "web", "db");
        BackupDeletion.retire(Path.of(old.location()));
        Files.delete(Path.of(old.location() + ".deleted", "instances/default/web.tar.gz"));

        assertThat(new BackupFolder(folder).list()).isEmpty();
        prune();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void deletesNothingDuringAVerification() throws IOException {
        write(folder, 1, "web");
        var old = write(folder, 2, "web");
        var meanwhile = new ArrayList<String>();

        assertThat(
                        BackupVerifier.verify(
                                old,
                                _ -> {
                                    old.hold().close();
                                    meanwhile.add(prune());
                                }))
                .isEmpty();
        assertThat(meanwhile).singleElement().asString().contains("No backup was deleted");
        assertThat(prune()).contains("Deleted 1 backup");
    }

    private Retention keepOne() {
        return new Retention(
                new BackupFolder(folder),
                folder,
                new RetentionPolicy(1, 0, 0, 0),
                ArchiveFixture.CLOCK,
                _ -> Optional.of("prod"));
    }

    private String prune() {
        return keepOne().delete(keepOne().decide((_, _) -> {})).stream()
                .map(one -> ENGLISH.text(one.sentences()))
                .collect(Collectors.joining("\n"));
    }
}
