package dev.pileus.model.join.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.testkit.ReleasedJson;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Opens the journal of an unfinished replacement that a release saved with [#main].
class ReleasedJoinsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/3ba9aa05");
    private static final ClusterImage CLUSTER = JoinScene.cluster("dir");

    static void main(String[] arguments) {
        var web = JoinScene.item(JoinScene.guest("web", "data").with("user.note", "saved"));
        var db = JoinScene.item(JoinScene.guest("db", "data"));
        var backups = new BackupLocation("/mnt/nas", "", "");
        var takenAt = Instant.parse("2026-01-04T02:00:00Z");
        var archive = new DataReturn.Archive(backups, takenAt, "data", "m3", "d".repeat(64));
        var pool = Map.of("name", "data", "driver", "dir", "config", Map.of("source", "/srv/data"));
        var intent =
                new JoinIntent(
                        JoinScene.target(),
                        true,
                        backups,
                        "10.0.0.4:8443",
                        new OwnKeys(Map.of("pool:data:source", "/srv/data")),
                        JoinScene.records("/srv/data", web, db),
                        List.of(Json.mapper().convertValue(pool, NewStoragePool.class)),
                        List.of(
                                new DataReturn(web, Origin.DISK, null, true, false),
                                new DataReturn(db, Origin.BACKUP, archive, true, false)));
        var journal = JoinJournal.of(Path.of(arguments[0]), CLUSTER, "m3");
        journal.write(JoinJournal.Stage.RECOVERED, intent);
        journal.finish(List.of(web.id()));
    }

    @Test
    void findsTheRunAndHowFarItHasCome() {
        var runs = JoinJournal.unfinished(FOLDER, CLUSTER);

        assertThat(runs).hasSize(1);
        var run = runs.getFirst();
        assertThat(run.hasReached(JoinJournal.Stage.RECOVERED)).isTrue();
        assertThat(run.intent().from(Origin.DISK))
                .map(DataItem::id)
                .containsExactlyElementsOf(run.finished());
        assertThat(run.intent().from(Origin.BACKUP)).map(DataItem::name).containsExactly("db");
    }

    @Test
    void keepsEveryValue() {
        var journal = JoinJournal.of(FOLDER, CLUSTER, "m3");
        var read = Json.mapper().valueToTree(journal.read().orElseThrow());

        ReleasedJson.assertKept(
                "intent",
                Json.mapper().readTree(journal.file()).required("intent"),
                read.required("intent"));
    }
}
