package dev.pileus.model.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotChangesTest {
    private static final InstanceKey C1 = new InstanceKey("blue", "c1");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'resources': {'instances': ['/1.0/instances/c1?project=blue']}",
                "'resources': {'instance': ['/1.0/instances/c1?project=blue']}",
                "'resources': {'instance_snapshot': ['/1.0/instances/c1/snapshots/s?project=blue']}",
                "'metadata': {'entity_url': '/1.0/instances/c1/snapshots/s?project=blue'}"
            })
    void findsTheInstanceWhereverAServerNamesIt(String part) {
        var json =
                "{'id': 'a', 'status_code': 200, 'description': 'Deleting snapshot', %s}"
                        .formatted(part);
        var operations = List.of(Json.mapper().readValue(json.replace('\'', '"'), Operation.class));

        assertThat(SnapshotChanges.workOn(C1, operations)).containsExactly("a200");
        assertThat(SnapshotChanges.workOn(new InstanceKey("default", "c1"), operations)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "instance-snapshot-created, /1.0/instances/c1/snapshots/s?project=blue, blue, true",
        "instance-snapshot-deleted, /1.0/instances/c1/snapshots/s, blue, true",
        "instance-snapshot-deleted, /1.0/instances/c1/snapshots/s, default, false",
        "instance-snapshot-deleted, /1.0/instances/c10/snapshots/s, blue, false",
        "instance-started, /1.0/instances/c1, blue, false"
    })
    void followsTheSnapshotEventsOfOneInstance(
            String action, String source, String project, boolean concerns) {
        var event =
                Map.of(
                        "type",
                        "lifecycle",
                        "project",
                        project,
                        "metadata",
                        Map.of("action", action, "source", source));

        assertThat(SnapshotChanges.concerns(Json.mapper().convertValue(event, Event.class), C1))
                .isEqualTo(concerns);
    }
}
