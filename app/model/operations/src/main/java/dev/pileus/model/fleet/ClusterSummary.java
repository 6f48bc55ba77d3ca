package dev.pileus.model.fleet;

import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;

/// One row in the list of all clusters.
///
/// @param checkedAt when the check began
/// @param finding the worst finding, or why the health is unknown
public record ClusterSummary(
        FleetEntry entry,
        Instant checkedAt,
        Condition condition,
        Remark finding,
        FleetFacts facts,
        Recovery recovery) {

    /// The result of a check. Of two connections to one cluster, the earlier constant is shown.
    public enum Condition {
        ERRORS,
        WARNINGS,
        HEALTHY,
        /// Nothing was found, but some checks could not run.
        PARTLY_KNOWN,
        CHECKING,
        UNKNOWN
    }

    /// What must happen before a check can succeed.
    public enum Recovery {
        RETRY,
        LOG_IN,
        /// Is not retried unasked, since repeated failed logins get an address banned.
        REPAIR_SSH
    }

    static ClusterSummary checking(FleetEntry entry, Instant now) {
        return new ClusterSummary(
                entry,
                now,
                Condition.CHECKING,
                Remark.neutral("fleet.checking"),
                FleetFacts.NONE,
                Recovery.RETRY);
    }

    static ClusterSummary unknown(
            FleetEntry entry, Instant at, Instant since, UnknownReason reason, FleetFacts last) {
        return new ClusterSummary(
                entry,
                at,
                Condition.UNKNOWN,
                new Remark(
                        Tone.NEUTRAL,
                        Phrase.of("fleet.unknown", since, reason.brief()),
                        reason.detail()),
                last.withoutCounts(),
                reason.recovery());
    }

    static ClusterSummary of(FleetEntry entry, Instant at, HealthReport report, FleetFacts facts) {
        var condition =
                switch (report.verdict()) {
                    case ERRORS -> Condition.ERRORS;
                    case WARNINGS -> Condition.WARNINGS;
                    case UNCHECKED -> Condition.PARTLY_KNOWN;
                    case FINE -> Condition.HEALTHY;
                };
        return new ClusterSummary(entry, at, condition, worst(report), facts, Recovery.RETRY);
    }

    private static Remark worst(HealthReport report) {
        var detail = new Phrase.Joined(" ", List.of(report.headline(), report.tally()));
        return switch (report.verdict()) {
            case ERRORS, WARNINGS -> {
                var group = report.groups().getFirst();
                yield new Remark(
                        group.first().severity().tone(),
                        report.unchecked().isEmpty()
                                ? group.headline()
                                : Phrase.of("fleet.incomplete", group.headline()),
                        detail);
            }
            case UNCHECKED ->
                    new Remark(
                            Tone.NEUTRAL,
                            Phrase.of("fleet.partlyKnown", report.unchecked().getFirst().reason()),
                            detail);
            case FINE ->
                    new Remark(
                            Tone.OK,
                            report.muted().isEmpty()
                                    ? Phrase.of("fleet.healthy")
                                    : Phrase.of("fleet.muted", report.muted().size()),
                            detail);
        };
    }

    /// Keeps the most telling row of each cluster, in the place of its first row. Among equals it
    /// prefers a connection with a production or read-only mark, since the row opens that one.
    static <T> List<T> distinct(List<T> rows, Function<T, ClusterSummary> summary) {
        var kept = new ArrayList<T>();
        var better =
                BinaryOperator.minBy(
                        Comparator.comparing(summary.andThen(ClusterSummary::condition))
                                .thenComparing(row -> !summary.apply(row).isGuarded()));
        for (var row : rows) {
            IntStream.range(0, kept.size())
                    .filter(index ->
                            summary.apply(kept.get(index)).isSameCluster(summary.apply(row)))
                    .findFirst()
                    .ifPresentOrElse(
                            index -> kept.set(index, better.apply(kept.get(index), row)),
                            () -> kept.add(row));
        }
        return List.copyOf(kept);
    }

    private boolean isGuarded() {
        return entry instanceof FleetEntry.Usable(_, var connection, _)
                && (connection.mark().isProduction() || connection.mark().readOnly());
    }

    /// Does not let a remembered identity hide an unknown cluster behind one that answers: the
    /// address may lead to another cluster by now.
    private boolean isSameCluster(ClusterSummary other) {
        if (entry instanceof FleetEntry.Usable one
                && other.entry instanceof FleetEntry.Usable another
                && one.sharesServerWith(another)) {
            return true;
        }
        return !facts.identity().isEmpty()
                && facts.identity().equals(other.facts.identity())
                && (condition == Condition.UNKNOWN) == (other.condition == Condition.UNKNOWN);
    }
}
