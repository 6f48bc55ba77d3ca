package dev.pileus.model.fleet;

import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The rows of a list that stays open, and when each is to be checked again. Not thread-safe.
public final class FleetBoard {
    /// The pause between two checks of a cluster.
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /// The age from which a result says nothing, as after the computer has slept.
    static final Duration MAX_AGE = Duration.ofMinutes(5);

    private final InstantSource time;
    private final Map<FleetEntry, ClusterSummary> rows = new LinkedHashMap<>();

    /// The time of the next check, for the entries whose check is not running.
    private final Map<FleetEntry, Instant> due = new LinkedHashMap<>();

    public FleetBoard(List<FleetEntry> entries, InstantSource time) {
        this.time = time;
        for (var entry : entries) {
            rows.put(entry, ClusterSummary.checking(entry, time.instant()));
            due.put(entry, Instant.MIN);
        }
    }

    /// Returns the entries to check now. Each is not due again before its result is recorded.
    public List<FleetEntry> takeDue() {
        var now = time.instant();
        var taken =
                due.entrySet().stream()
                        .filter(one -> !one.getValue().isAfter(now))
                        .map(Map.Entry::getKey)
                        .toList();
        taken.forEach(due::remove);
        return taken;
    }

    /// Discards all results, and makes every entry due whose check is not running.
    public void reset() {
        rows.replaceAll((entry, _) -> ClusterSummary.checking(entry, time.instant()));
        due.replaceAll((_, _) -> Instant.MIN);
    }

    public void record(ClusterSummary summary) {
        rows.put(summary.entry(), summary);
        due.put(
                summary.entry(),
                summary.recovery() == ClusterSummary.Recovery.REPAIR_SSH
                        ? Instant.MAX
                        : time.instant().plus(INTERVAL));
    }

    /// Returns one row for each cluster, with outdated results as unknown.
    public List<ClusterSummary> rows() {
        return ClusterSummary.distinct(rows.values().stream().map(this::aged).toList(), row -> row);
    }

    private ClusterSummary aged(ClusterSummary row) {
        var at = row.checkedAt();
        return row.condition() == ClusterSummary.Condition.UNKNOWN
                        || Duration.between(at, time.instant()).abs().compareTo(MAX_AGE) < 0
                ? row
                : ClusterSummary.unknown(
                        row.entry(),
                        at,
                        at,
                        UnknownReason.of(Phrase.of("fleet.reason.outdated")),
                        row.facts());
    }
}
