package dev.pileus.model.backup.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.backup.retention.ArchiveFixture;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.OutageFacts;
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

    @Test
    void listsTheInstancesOfTheRecordedMapWhileNoneCanBeRead() {
        var onM1 = List.of(new InstanceKey("default", "web"), new InstanceKey("default", "db"));
        var onM2 = List.of(new InstanceKey(ScratchProject.PREFIX + "1a2b", "db"));
        var outage = new OutageFacts(List.of(), List.of(), Map.of("m1", onM1, "m2", onM2));
        var image = ClusterImage.nothing().withObservation(outage);

        var rows = InstanceCoverage.of(image, copyOf("db"), Set.of());

        assertThat(rows).map(InstanceCoverage::label).containsExactly("default/web", "default/db");
        assertThat(rows).map(row -> row.copy().isPresent()).containsExactly(false, true);
    }

    private static List<NewestCopy> copyOf(String instance) {
        var backup =
                ArchiveFixture.backup(
                        Path.of("unused"), 1, BackupScope.EVERYTHING, true, List.of(instance));
        return List.of(new NewestCopy(backup, backup.items().getFirst(), List.of(), false));
    }
}
