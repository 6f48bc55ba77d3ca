package dev.pileus.domain.backups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Opens the `backup.yaml` that the daemon of a release wrote beside an instance with a snapshot.
class ReleasedRecordTest {
    @Test
    void recoversTheSettingsOfTheInstanceAndOfItsSnapshot() throws IOException {
        var file = Path.of("src/test/resources/released/3ba9aa05/backup.yaml");

        var record = InstanceRecord.parse(Files.readAllBytes(file), Instant.EPOCH);

        assertThat(record.own().config())
                .containsEntry("user.note", "after")
                .containsEntry("volatile.uuid", "5d05bdf1-15f7-44eb-983e-4fd0d19f119e");
        assertThat(record.own().profiles()).containsExactly("default");
        assertThat(record.expandedDevices().get("root")).containsEntry("pool", "local");
        assertThat(record.createdAt()).isEqualTo("2027-01-05T14:22:46.285692842Z");
        assertThat(record.snapshots())
                .singleElement()
                .satisfies(snapshot -> {
                    assertThat(snapshot.name()).isEqualTo("first");
                    assertThat(snapshot.content().config()).containsEntry("user.note", "before");
                });
    }
}
