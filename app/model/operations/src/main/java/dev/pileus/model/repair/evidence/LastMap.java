package dev.pileus.model.repair.evidence;

import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.history.timeline.Timeline;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the newest map that this computer has recorded of a cluster, without reaching the cluster.
public final class LastMap {
    private static final Logger LOG = LoggerFactory.getLogger(LastMap.class);

    private LastMap() {}

    /// Returns the map and its time; empty if there is none, or the history cannot be read. Blocks.
    public static Optional<PastMoment.Recorded> of(HistoryStore store, InstantSource time) {
        var timeline = new Timeline(store, time);
        try {
            var moment = timeline.at(time.instant());
            if (moment instanceof PastMoment.Unrecorded(_, var gap) && gap.isPresent()) {
                moment = timeline.at(gap.get().from());
            }
            return moment instanceof PastMoment.Recorded recorded
                    ? Optional.of(recorded)
                    : Optional.empty();
        } catch (HistoryFault unreadable) {
            LOG.warn("Cannot read the last map from {}", store.path(), unreadable);
            return Optional.empty();
        }
    }
}
