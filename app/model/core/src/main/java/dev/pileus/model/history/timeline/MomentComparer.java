package dev.pileus.model.history.timeline;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.HistoryFault;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reconstructs past states of the cluster map and compares them with the present state. Caches the
/// last past and present state, since usually only one of them changes. Thread-safe.
public final class MomentComparer {
    private final Timeline timeline;
    private final Replayer replayer = new Replayer();
    private @Nullable PastMoment past;
    private @Nullable ClusterImage image;
    private MapState current = MapState.EMPTY;
    private List<Instance> listed = List.of();
    private Map<InstanceKey, RecordedInstance> instances = Map.of();

    public MomentComparer(Timeline timeline) {
        this.timeline = timeline;
    }

    /// A past state of the cluster map, and the changes from then to the present.
    ///
    /// @param since empty if the map of that moment, or of the present, is not known
    public record Comparison(PastMoment moment, Optional<MapDifference> since) {
        /// Returns a sentence that summarizes the changes since the past moment, or says why they
        /// are not known.
        public Phrase words() {
            return switch (moment) {
                case PastMoment.Unrecorded unrecorded -> unrecorded.words();
                case PastMoment.Damaged _ -> Phrase.of("timeline.damaged");
                case PastMoment.Recorded _ ->
                        since.map(MapDifference::summary)
                                .map(all ->
                                        all.isEmpty()
                                                ? Phrase.of("timeline.since.nothing")
                                                : Phrase.of("timeline.since", all.words()))
                                .orElse(Phrase.of("timeline.since.unknown"));
            };
        }
    }

    /// Compares the cluster map at a past moment with the present cluster image. Blocks while it
    /// reads the history file.
    public synchronized Comparison compare(Instant moment, ClusterImage present)
            throws HistoryFault {
        if (!(past instanceof PastMoment.Recorded known && known.at().equals(moment))) {
            past = timeline.at(moment, replayer);
        }
        var then = Objects.requireNonNull(past);
        if (!(then instanceof PastMoment.Recorded recorded) || !MapState.isCurrent(present)) {
            return new Comparison(then, Optional.empty());
        }
        var now = stateOf(present);
        var keys = replayer.mayDifferFrom(instances);
        var since = MapDifference.between(recorded.state().only(keys), now.only(keys));
        return new Comparison(then, Optional.of(since));
    }

    @SuppressWarnings(
            "ReferenceEquality") // images are immutable, and equals would read all instances
    private MapState stateOf(ClusterImage present) {
        if (listed != present.instances()) {
            listed = present.instances();
            instances = MapState.instancesOf(listed);
        }
        if (image != present) {
            image = present;
            current = MapState.of(present, instances);
        }
        return current;
    }
}
