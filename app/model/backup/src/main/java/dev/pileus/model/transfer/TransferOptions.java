package dev.pileus.model.transfer;

import dev.pileus.model.backup.restore.ImportTarget;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.util.Locale;

/// What the user has chosen for an instance's transfer to another cluster.
///
/// @param place on the target; an empty pool or member is chosen automatically
/// @param folder holds the archive during an export and import
public record TransferOptions(Kind kind, Mode mode, ImportTarget place, Path folder) {
    public TransferOptions {
        folder = folder.toAbsolutePath();
    }

    /// What happens to the original and to an earlier copy.
    public enum Kind {
        COPY,
        /// Replaces an earlier copy and its volumes, or creates them.
        REFRESH,
        /// Has the servers send the root disk's changes into an earlier copy, or creates it.
        INCREMENTAL,
        MOVE;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean refreshes() {
            return this == REFRESH || this == INCREMENTAL;
        }
    }

    /// How the data reaches the target.
    public enum Mode {
        /// The first of pull, push and relay that connects; an archive where those lose something.
        AUTO,
        PULL,
        PUSH,
        RELAY,
        ARCHIVE;

        public Phrase title() {
            return Phrase.of("transfer.mode." + id());
        }

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Path defaultFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    InstanceKey copy() {
        return new InstanceKey(place.project(), place.name());
    }
}
