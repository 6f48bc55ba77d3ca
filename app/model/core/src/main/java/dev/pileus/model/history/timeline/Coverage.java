package dev.pileus.model.history.timeline;

import dev.pileus.model.history.RecordedPeriod;
import dev.pileus.model.history.timeline.TimelineTables.StoredSpan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// The time spans during which the console recorded the cluster map.
///
/// @param spans oldest first; they do not overlap
/// @param running whether the last span is still being extended, in which case it ends now
record Coverage(List<Span> spans, boolean running) {
    /// A span of uninterrupted recording; both ends are inclusive.
    ///
    /// @param difference the net change of the cluster across the preceding gap, if that is known
    record Span(Instant began, Instant ended, Optional<ChangeSummary> difference) {}

    /// Determines when the cluster map was recorded, from the intervals stored in the history file.
    /// Cuts each interval at the last heartbeat of the recording session in which it began, since
    /// the console stopped then.
    static Coverage of(List<StoredSpan> stored, List<RecordedPeriod> periods, Instant now) {
        var byStart = new TreeMap<Long, RecordedPeriod>();
        periods.forEach(period -> byStart.put(period.start().toEpochMilli(), period));
        var spans = new ArrayList<Span>();
        boolean running = false;
        for (int index = 0; index < stored.size(); index++) {
            var span = stored.get(index);
            var entry = byStart.floorEntry(span.began());
            boolean newest = index == stored.size() - 1;
            if (entry == null) {
                continue;
            }
            var period = entry.getValue();
            running =
                    newest
                            && span.ended().isEmpty()
                            && period.equals(periods.getLast())
                            && period.isRunning(now);
            long end = period.end().toEpochMilli();
            end =
                    running
                            ? Math.max(end, now.toEpochMilli())
                            : Math.min(end, span.ended().orElse(end));
            if (running || end >= span.began()) {
                spans.add(
                        new Span(
                                Instant.ofEpochMilli(span.began()),
                                Instant.ofEpochMilli(Math.max(end, span.began())),
                                span.difference()));
            }
        }
        return new Coverage(spans, running);
    }

    Optional<Instant> first() {
        return spans.stream().findFirst().map(Span::began);
    }

    boolean covers(Instant moment) {
        return spans.stream()
                        .anyMatch(s -> !moment.isBefore(s.began()) && !moment.isAfter(s.ended()))
                || (running && moment.isAfter(spans.getLast().ended()));
    }

    /// Returns the gaps in the recording after its first span, oldest first. The last one ends now
    /// unless the cluster map is being recorded.
    List<Gap> gaps(Instant now) {
        var gaps = new ArrayList<Gap>();
        for (int index = 1; index < spans.size(); index++) {
            var span = spans.get(index);
            gaps.add(new Gap(spans.get(index - 1).ended(), span.began(), span.difference()));
        }
        if (!running && !spans.isEmpty() && spans.getLast().ended().isBefore(now)) {
            gaps.add(new Gap(spans.getLast().ended(), now, Optional.empty()));
        }
        return gaps;
    }
}
