package dev.pileus.model.health.stops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.health.stops.UnaskedStops.Stop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnaskedStopFileTest {
    private static final Stop STOP =
            new Stop(
                    new InstanceKey("shop", "mail"),
                    Instant.parse("2027-01-09T12:24:00Z"),
                    Instant.parse("2027-01-02T08:00:00.123456789Z"));

    @TempDir private Path folder;

    @Test
    void readsFormat1() throws IOException {
        var path =
                Files.writeString(
                        folder.resolve("stops.json"),
                        """
                        {"version": 1, "stops": [{"instance": {"project": "shop", "name": "mail"},
                          "at": "2027-01-09T12:24:00Z", "started": "2027-01-02T08:00:00.123456789Z"}]}
                        """);

        assertThat(new UnaskedStopFile(path).read()).containsExactly(STOP);
    }

    @Test
    void setsADamagedFileAside() throws IOException {
        var file =
                new UnaskedStopFile(
                        Files.writeString(
                                folder.resolve("stops.json"), "{\"version\": 1, \"stops\": [{}]}"));
        assertThat(file.read()).isEmpty();

        file.write(List.of(STOP));

        assertThat(file.read()).containsExactly(STOP);
        assertThat(folder.resolve("stops.json.damaged-1")).exists();
    }

    @Test
    void leavesTheFileOfALaterReleaseAlone() throws IOException {
        var path = Files.writeString(folder.resolve("stops.json"), "{\"version\": 2}");

        assertThatThrownBy(() -> new UnaskedStopFile(path).write(List.of(STOP)))
                .isInstanceOf(JsonFormat.NewerException.class);
        assertThat(path).hasContent("{\"version\": 2}");
    }
}
