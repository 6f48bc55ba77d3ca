package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SecretFilter;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the console's own work into a cluster's history. Unlike the [HistoryRecorder] it needs
/// neither a readable cluster nor the writer lock, so it also serves a repair and a command.
///
/// @param image holds the secrets to remove from errors; without it, errors are not stored
record WorkRecorder(HistoryFile file, ClusterImage image) {
    private static final Logger LOG = LoggerFactory.getLogger(WorkRecorder.class);

    /// Stores an event unless recording is off; blocks. A fault is only logged, since it must not
    /// fail the work.
    void record(WorkEvent event, Instant now) {
        if (file.isOff() || !file.exists()) {
            return;
        }
        try {
            var settings = new ArrayList<Map<String, String>>();
            if (event.tone() == Tone.DANGER) {
                settings.addAll(EntryMaker.sharedSettings(image));
                image.instances().forEach(instance -> settings.add(instance.config()));
            }
            var entry =
                    WorkEntries.entry(
                            image.isRead() ? event : event.withError(Phrase.verbatim("")),
                            now,
                            text -> SecretFilter.text(text, settings));
            file.write(database -> EntryTable.save(database, entry));
        } catch (HistoryFault | RuntimeException fault) {
            LOG.warn("{} was not recorded in the history", event.action(), fault);
        }
    }
}
