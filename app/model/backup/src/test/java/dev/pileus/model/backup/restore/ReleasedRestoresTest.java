package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.LxdStandIn;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Opens the journal of an unfinished restore that a release saved with [#main].
class ReleasedRestoresTest {
    private static final ApiObject VOLUME =
            ApiObject.of(BackupItem.Kind.VOLUME, new ImportTarget("shop", "rows", "local", "m2"));
    private static final ApiObject INSTANCE = ApiObject.of("instances", "shop", "db");

    static void main(String[] arguments) throws IOException, GeneralSecurityException {
        var journal = journalIn(Path.of(arguments[0]));
        try (var server = serverWithBoth();
                var client = server.client()) {
            journal.end(VOLUME, "a".repeat(64), client);
            journal.begin(INSTANCE, "b".repeat(64), "uuid-of-db");
        }
    }

    @Test
    void knowsWhatTheRestoreHasCreatedAndFinished() throws IOException, GeneralSecurityException {
        var journal = journalIn(Path.of("src/test/resources/released/3ba9aa05"));
        try (var server = serverWithBoth();
                var client = server.client()) {
            var volume = journal.find(VOLUME, client).orElseThrow();
            var instance = journal.find(INSTANCE, client).orElseThrow();

            assertThat(volume.done()).isTrue();
            assertThat(volume.archive()).isEqualTo("a".repeat(64));
            assertThat(instance.done()).isFalse();
            assertThat(instance.archive()).isEqualTo("b".repeat(64));
            assertThat(journal.findAll(client)).containsOnlyKeys(VOLUME, INSTANCE);
        }
    }

    private static RestoreJournal journalIn(Path configuration) {
        return RestoreJournal.of(configuration, Scene.of(Software.INCUS_NEWEST, "m1").image());
    }

    private static LxdStandIn serverWithBoth() throws IOException, GeneralSecurityException {
        var server = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
        server.answer("/1.0/storage-pools/local/volumes/custom/rows", created("uuid-of-rows"));
        server.answer("/1.0/instances/db", created("uuid-of-db"));
        return server;
    }

    private static Map<String, Object> created(String uuid) {
        return Map.of(
                "config", Map.of("volatile.uuid", uuid), "created_at", "2026-01-04T02:00:00Z");
    }
}
