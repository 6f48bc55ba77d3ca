package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.Json;
import dev.pileus.api.StorageVolume;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The error is that of LXD 6.9 to a restricted certificate.
class ChildrenTest {
    private static final String ERROR =
            "Cannot get a permission checker for entity type instance_snapshot and entitlement"
                    + " can_view: No entitlements can be granted against entities of that type";

    private final FakeServer server = FakeServer.start();
    private final ServerClient client = server.client();

    ChildrenTest() throws Exception {}

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void takesSnapshotsAndBackupsFromTheInstance() {
        var instance = "{\"snapshots\": [{\"name\": \"s0\"}], \"backups\": [{\"name\": \"b0\"}]}";
        server.answersError(500, 500, ERROR).answersSync(instance);
        server.answersError(500, 500, ERROR).answersSync(instance);
        server.answersError(500, 500, ERROR).answersSync("{\"snapshots\": null}");

        assertThat(client.instances().snapshots("blue", "web"))
                .map(InstanceSnapshot::name)
                .containsExactly("s0");
        assertThat(client.instances().listBackups("blue", "web"))
                .containsExactly("/1.0/instances/web/backups/b0");
        assertThat(client.instances().snapshots("blue", "web")).isEmpty();
    }

    @Test
    void takesTheSnapshotsOfAVolumeFromItsPool() {
        server.answersSync("{}")
                .answersError(500, 500, ERROR)
                .answersSync(
                        """
                        [{"name": "data", "location": "m1"},
                         {"name": "data/a", "location": "m1", "created_at": "2026-02-01T00:00:00Z"},
                         {"name": "data/b", "location": "m1", "created_at": "2026-01-01T00:00:00Z"},
                         {"name": "data/c", "location": "m2"},
                         {"name": "data2/d", "location": "m1"}]
                        """);
        var volume =
                Json.mapper()
                        .readValue(
                                "{\"name\": \"data\", \"location\": \"m1\"}", StorageVolume.class);

        assertThat(client.volumes().snapshots("local", volume)).containsExactly("b", "a");
    }

    @Test
    void doesNotAskLxd50ForTheSnapshotsOfAVolumeOnAnotherMember() {
        server.answersSync(
                        "{\"environment\": {\"server\": \"lxd\", \"server_version\": \"5.0.2\", \"server_name\": \"m1\"}}")
                .answersSync(
                        "[{\"name\": \"data/a\", \"location\": \"m1\"}, {\"name\": \"data/c\", \"location\": \"m2\"}]");
        var volume =
                Json.mapper()
                        .readValue(
                                "{\"name\": \"data\", \"location\": \"m2\"}", StorageVolume.class);

        assertThat(client.volumes().snapshots("local", volume)).containsExactly("c");
    }

    @Test
    void passesOtherErrorsOn() {
        server.answersError(500, 500, "database is locked");

        assertThat(Failures.of(() -> client.instances().snapshots("blue", "web")).reason())
                .contains("locked");
        assertThat(server.requests()).isOne();
    }
}
