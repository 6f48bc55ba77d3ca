package dev.pileus.model.backup.restic;

import static dev.pileus.model.backup.restic.ResticSamples.NOW;
import static dev.pileus.model.backup.restic.ResticSamples.PROD;
import static dev.pileus.model.backup.restic.ResticSamples.add;
import static dev.pileus.model.backup.restic.ResticSamples.publish;
import static dev.pileus.model.backup.retention.ArchiveFixture.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.store.StoredBackup.State;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A repository on which a job of the user's runs `restic forget`.
@RealRestic
class ResticForgetIT {
    @TempDir private Path directory;
    private ResticRepository repository;

    @BeforeEach
    void createRepository() throws IOException {
        repository = new ResticRepository(directory);
        store().create();
    }

    @Test
    void keepsAndNamesTheArchivesOfAForgottenCatalog() throws IOException {
        backUp(0, "web", "db");
        backUp(1, "web");
        repository.restic("forget", "--keep-last=1").output();

        var next = backUp(30, "web");

        assertThat(store().list())
                .map(StoredBackup::state)
                .containsExactly(State.COMPLETE, State.COMPLETE, State.ORPHANED);
        assertThat(next.store().orphans())
                .map(ENGLISH::text)
                .singleElement()
                .asString()
                .contains("20270105T120000Z has no catalog", "instances--default--db.tar");
    }

    @Test
    void keepsTheArchiveOfAKilledRunThatHasDisplacedTheLastCopy() throws IOException {
        backUp(0, "db");
        add(store().begin(NOW.plusSeconds(60), PROD), "db");
        repository.restic("forget", "--keep-last=1").output();

        backUp(1, "web");
        assertThat(store().list())
                .map(StoredBackup::state)
                .containsExactly(State.COMPLETE, State.ORPHANED, State.DAMAGED);

        backUp(2, "db");
        assertThat(store().list())
                .map(StoredBackup::state)
                .containsExactly(State.COMPLETE, State.COMPLETE, State.DAMAGED);
    }

    @Test
    void aDamagedJournalShowsNoDraft() throws IOException {
        add(store().begin(NOW, PROD), "db");
        Files.writeString(store().notes().drafts().file(), "{");

        backUp(1, "web");

        assertThat(store().list())
                .map(StoredBackup::state)
                .containsExactly(State.COMPLETE, State.ORPHANED);
    }

    private StoredBackup backUp(int day, String... instances) throws IOException {
        try (var draft = store().begin(NOW.plus(Duration.ofDays(day)), PROD)) {
            var items = new ArrayList<BackupItem>();
            for (var name : instances) {
                items.add(add(draft, name));
            }
            return publish(draft, items);
        }
    }

    private ResticStore store() {
        return ResticStore.of(repository.location(), directory, repository.variables());
    }
}
