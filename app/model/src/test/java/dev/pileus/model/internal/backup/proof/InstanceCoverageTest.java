package dev.pileus.model.internal.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.internal.backup.retention.ArchiveFixture;
import dev.pileus.model.internal.backup.store.BackupScope;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstanceCoverageTest {
    @Test
    void listsWhatHasNoBackupFirstAndWhatIsElsewhereLast() {
        var instances =
                Stream.of("away", "db", "new")
                        .map(name -> ArchiveFixture.item(name).instance())
                        .toList();

        var rows =
                InstanceCoverage.of(
                        instances, copyOf("db"), Set.of(ArchiveFixture.item("away").identity()));

        assertThat(rows)
                .map(InstanceCoverage::label)
                .containsExactly("default/new", "default/db", "default/away");
        assertThat(rows).map(InstanceCoverage::elsewhere).containsExactly(false, false, true);
    }

    @Test
    void doesNotCountTheCopyOfAnEarlierNamesake() {
        var rows =
                InstanceCoverage.of(
                        List.of(ArchiveFixture.item("db:2").instance()), copyOf("db:1"), Set.of());

        assertThat(rows).map(row -> row.copy().isPresent()).containsExactly(false, true);
    }

    @Test
    void matchesAnInstanceOfAnOfflineMemberByName() {
        var bare =
                Json.mapper()
                        .convertValue(Map.of("project", "default", "name", "db"), Instance.class);

        assertThat(InstanceCoverage.of(List.of(bare), copyOf("db"), Set.of()))
                .map(row -> row.copy().isPresent())
                .containsExactly(true);
    }

    private static List<NewestCopy> copyOf(String instance) {
        var backup =
                ArchiveFixture.backup(
                        Path.of("unused"), 1, BackupScope.EVERYTHING, true, List.of(instance));
        return List.of(new NewestCopy(backup, backup.items().getFirst(), List.of(), false));
    }
}
