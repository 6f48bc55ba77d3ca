package dev.pileus.model.shutdown;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.connections.ClusterIdentity;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This computer's copy of a cluster's [ShutdownRecord], which explains why the cluster does not
/// answer. The startup does not need it, so a failure is only logged. Methods block.
public record ShutdownNote(JsonFile<ShutdownRecord> file) {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownNote.class);
    private static final JsonFormat<ShutdownRecord> FORMAT =
            JsonFormat.ofRecord(ShutdownRecord.VERSION, ShutdownRecord.class, JsonFormat::line);

    /// Returns the note of a cluster.
    ///
    /// @param directory the console's configuration directory
    public static ShutdownNote in(Path directory, ClusterIdentity cluster) {
        return new ShutdownNote(
                new JsonFile<>(directory.resolve("shutdowns", cluster.id() + ".json"), FORMAT));
    }

    public Optional<ShutdownRecord> read() {
        return file.readIfUsable();
    }

    /// Returns the noted shutdown that explains why a connection has failed to open.
    public static Optional<ShutdownRecord> behind(
            Opening opening, Connector connector, Path directory) {
        return opening instanceof Opening.Failed(var connection, var trouble)
                        && Troubles.mayNeedRepair(trouble)
                ? in(directory, connector.lastCluster(connection)).read()
                : Optional.empty();
    }

    /// Names the shutdown, and then the connection's error, since the note may be outdated.
    public static Phrase explain(ShutdownRecord shutdown, Opening opening) {
        var error = new Phrase.Told(messages -> new OpeningTexts(messages).of(opening));
        return Phrase.of("shutdown.state.unanswered", shutdown.headline(), error);
    }

    /// Keeps what a current image shows.
    public void follow(ClusterImage image) {
        if (image.isCurrent(UnreadPart.Part.PROFILES)) {
            keep(WorkRecords.shutdownIn(image));
        }
    }

    /// Keeps the cluster's record, or deletes the note if the cluster is meant to run.
    public void keep(Optional<ShutdownRecord> shutdown) {
        var holding = shutdown.filter(ShutdownRecord::holds);
        try {
            if (holding.isEmpty()) {
                Files.deleteIfExists(file.path());
            } else if (!holding.equals(read())) {
                file.write(holding.get());
            }
        } catch (IOException unwritable) {
            LOG.warn("Cannot update {}", file.path(), unwritable);
        }
    }
}
