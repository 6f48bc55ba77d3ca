package dev.pileus.model.health.stops;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.health.stops.UnaskedStops.Stop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The file in which the window keeps a cluster's [UnaskedStops], for its next start and for
/// `pileus check`. A damaged file counts as empty, and one of a later format is left alone. Methods
/// block.
public final class UnaskedStopFile {
    private static final int VERSION = 1;
    private static final JsonFormat<Content> FORMAT =
            JsonFormat.ofRecord(VERSION, Content.class, JsonFormat::indented);

    private final JsonFile<Content> file;

    /// The stored document.
    public record Content(int version, List<Stop> stops) {
        public Content {
            JsonFormat.requireIntact(stops != null && stops.stream().allMatch(Content::isWhole));
        }

        private static boolean isWhole(Stop stop) {
            return stop != null
                    && stop.instance() != null
                    && stop.at() != null
                    && stop.started() != null;
        }
    }

    UnaskedStopFile(Path path) {
        file = new JsonFile<>(path, FORMAT);
    }

    /// Locates a cluster's file.
    ///
    /// @param configuration the console's configuration directory
    public static UnaskedStopFile of(Path configuration, ClusterConnection connection) {
        return new UnaskedStopFile(
                configuration.resolve("stops", connection.cluster().id() + ".json"));
    }

    public List<Stop> read() {
        return file.readIfUsable().map(Content::stops).orElse(List.of());
    }

    void write(List<Stop> stops) throws IOException {
        try {
            file.read();
        } catch (JsonFormat.DamagedException damaged) {
            DamagedFiles.setAside(file.path());
        }
        file.write(new Content(VERSION, stops));
    }
}
