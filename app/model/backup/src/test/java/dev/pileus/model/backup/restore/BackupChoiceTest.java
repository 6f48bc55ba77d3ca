package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Profile;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.forecast.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupChoiceTest {
    private static final String OLDER = "20260101T000000Z";
    private static final String NEWER = "20260102T000000Z";

    private static final Guest WEB = stopped("web");
    private static final Guest DB =
            Guest.running("db")
                    .on("m2")
                    .device("data", "type=disk", "pool=local", "source=data", "path=/data");

    @TempDir Path folder;
    private RestoreSelection selection = RestoreSelection.EVERYTHING;
    private final SampleBackup sample = new SampleBackup();

    @Test
    void takesEachFromItsNewestWholeArchive() throws IOException {
        sample.add(WEB).add(DB).add(stopped("deleted")).volume("data", "m2");
        write(OLDER);
        lose("db", Reason.FAILED);
        sample.items.removeIf(one -> one.name().equals("deleted"));
        write(NEWER + "-incomplete");

        assertThat(origins()).isEqualTo(Map.of("web", NEWER, "db", OLDER, "data", OLDER));
        assertThat(source().omissions()).isEmpty();
        assertThat(source().remarks())
                .singleElement()
                .asString()
                .contains("choice.together", "data@m2");
        assertThat(choose(NEWER, "").source().omissions()).hasSize(1);

        selection = RestoreSelection.instance("", "deleted");
        assertThat(origins()).isEqualTo(Map.of("deleted", OLDER));
        assertThat(choose("", "").notices()).hasSize(1);
    }

    @Test
    void namesTheNewerBackupThatHasMissedAnArchive() throws IOException {
        sample.add(WEB).add(stopped("db"));
        write(OLDER);
        lose("db", Reason.FAILED);
        write(NEWER + "-incomplete");
        var choice = choose("", "");

        assertThat(choice.items())
                .filteredOn(item -> !choice.missedBy(item).isEmpty())
                .extracting(item -> item.name())
                .containsExactly("db");
    }

    @Test
    void takesAnInstanceFromTheRunThatHasItsVolume() throws IOException {
        sample.add(DB).volume("data", "m2");
        write(OLDER);
        lose("data", Reason.FAILED);
        write(NEWER + "-incomplete");
        selection = RestoreSelection.instance("", "db");

        assertThat(origins()).isEqualTo(Map.of("db", OLDER, "data", OLDER));
    }

    @Test
    void warnsIfNoRunHasAnInstanceWithItsVolume() throws IOException {
        sample.volume("data", "m2");
        write(OLDER);
        sample.add(DB);
        lose("data", Reason.FAILED);
        write(NEWER + "-incomplete");

        assertThat(origins()).isEqualTo(Map.of("db", NEWER, "data", OLDER));
        assertThat(source().remarks()).singleElement().asString().contains("choice.apart");
    }

    @Test
    void reportsWhatNoBackupHasSaved() throws IOException {
        sample.add(WEB).add(stopped("gone"));
        lose("gone", Reason.FAILED);
        write(OLDER + "-incomplete");
        sample.omissions.clear();
        sample.add(stopped("new"));
        lose("new", Reason.FAILED);
        sample.omissions.add(new BackupOmission(Reason.UNREACHABLE, "m3", ""));
        write(NEWER + "-incomplete");

        assertThat(source().omissions())
                .extracting(BackupOmission::subject)
                .containsExactly("default/new", "m3");
    }

    @Test
    void keepsTheVolumesOfAMemberThatTheNewestRunDidNotReach() throws IOException {
        sample.add(WEB).volume("data", "m2");
        write(OLDER);
        sample.items.removeLast();
        sample.omissions.add(new BackupOmission(Reason.UNREACHABLE, "m2", ""));
        write(NEWER + "-incomplete");

        assertThat(origins()).isEqualTo(Map.of("web", NEWER, "data", OLDER));
        assertThat(source().omissions()).isEmpty();
        assertThat(source().remarks()).singleElement().asString().contains("choice.blind", "m2");
    }

    @Test
    void reportsANewerRunThatCouldNotListEverything() throws IOException {
        sample.add(WEB).volume("data", "m2");
        write(OLDER);
        sample.items.removeLast();
        var unread = new BackupOmission(Reason.UNREAD, "storage-pools/local/volumes", "");
        sample.omissions.add(unread);
        write(NEWER + "-incomplete");

        assertThat(origins()).isEqualTo(Map.of("web", NEWER, "data", OLDER));
        assertThat(source().omissions()).containsExactly(unread);
        assertThat(choose(OLDER, "").source().omissions()).isEmpty();
    }

    @Test
    void passesOverOnlyTheDamagedAndTheDoubtfulArchives() throws IOException {
        sample.add(WEB).add(stopped("flipped")).add(stopped("moved"));
        write(OLDER);
        sample.add(stopped("lost"));
        sample.omissions.add(new BackupOmission(Reason.MOVED, "default/moved", ""));
        var newer = write(NEWER + "-incomplete");
        Files.writeString(newer.resolve("flipped"), "y");
        Files.delete(newer.resolve("lost"));

        assertThat(origins()).isEqualTo(Map.of("web", NEWER, "flipped", OLDER, "moved", OLDER));
        assertThat(source().omissions())
                .extracting(BackupOmission::subject)
                .containsExactly("default/lost");
    }

    @Test
    void countsABackupFromTheFutureAsTheOldest() throws IOException {
        var future = "20990101T000000Z";
        sample.add(WEB);
        write(NEWER);
        sample.add(stopped("only"));
        sample.startedAt = Instant.parse("2099-01-01T00:00:00Z");
        write(future);

        assertThat(origins()).isEqualTo(Map.of("web", NEWER, "only", future));
        assertThat(choose("", "").notices()).singleElement().asString().contains("choice.future");
        assertThat(choose("latest", "").backup().id()).isEqualTo(NEWER);
        assertThat(choose(future, "").backup().id()).isEqualTo(future);
    }

    @Test
    void addsANarrowBackupAndTheDefinitionsThatItNeeds() throws IOException {
        sample.add(WEB);
        write(OLDER);
        sample.items.clear();
        sample.addInheriting(stopped("new")).scope = new BackupScope(List.of(), List.of("new"));
        for (var name : List.of("default", "unused")) {
            sample.profiles.add(new Profile(name, "", Map.of(), Map.of(), List.of(), "default"));
        }
        write(NEWER);

        assertThat(origins()).isEqualTo(Map.of("web", OLDER, "new", NEWER));
        assertThat(choose("", "").backup().id()).isEqualTo(OLDER);
        assertThat(source().definitions().profiles())
                .extracting(Profile::name)
                .containsExactly("default");
    }

    @Test
    void needsAChoiceBetweenClusters() throws IOException {
        write(OLDER);
        sample.cluster = "new";
        write(NEWER);

        assertThatThrownBy(() -> choose("", "")).hasMessageContaining("restore.choice.clusters");
        assertThat(choose("", "old").backup().id()).isEqualTo(OLDER);
        assertThat(choose("", "oldoldoldold").backup().id()).isEqualTo(OLDER);
        assertThatThrownBy(() -> choose(NEWER, "old")).hasMessageContaining("backup.unknown");
    }

    @Test
    void knowsAClusterByTheNameThatTheConsoleShows() throws IOException {
        write(OLDER);
        sample.cluster = "new";
        write(NEWER);

        assertThat(choose("", "cluster-oldo").backup().id()).isEqualTo(OLDER);
        assertThatThrownBy(() -> choose("", "sandbox"))
                .hasMessageContainingAll(
                        "restore.choice.others", "old (oldoldoldold)", "new (newnewnewnew)");
    }

    @Test
    void readsOneBackupUnderAnyName() throws IOException {
        write("from tape");

        assertThat(
                        BackupChoice.of(
                                        BackupLocation.of(folder.resolve("from tape")),
                                        folder,
                                        RestoreSelection.EVERYTHING,
                                        InstantSource.system())
                                .backup()
                                .isComplete())
                .isTrue();
        assertThatThrownBy(() -> choose("", "")).hasMessageContaining("restore.choice.none");
    }

    private BackupChoice choose(String id, String cluster) {
        return BackupChoice.of(
                new BackupLocation(folder, id, cluster),
                folder,
                selection,
                InstantSource.fixed(Instant.parse("2026-02-01T00:00:00Z")));
    }

    private RestoreSource source() {
        return choose("", "").source();
    }

    private Map<String, String> origins() {
        return source().archives().values().stream()
                .collect(Collectors.toMap(one -> one.item().name(), one -> one.backup().id()));
    }

    private static Guest stopped(String name) {
        return Guest.stopped(name).on("m1");
    }

    private void lose(String name, Reason reason) {
        var item =
                sample.items.stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        sample.items.remove(item);
        sample.omissions.add(new BackupOmission(reason, item.label(), ""));
    }

    private Path write(String name) throws IOException {
        return sample.write(folder.resolve(name));
    }
}
