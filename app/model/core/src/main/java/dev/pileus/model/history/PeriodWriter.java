package dev.pileus.model.history;

import dev.pileus.model.cluster.ClusterDelta;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.history.HistoryRecorder.Heard;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry.Gap;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.history.RecordedPeriod.Ending;
import dev.pileus.model.text.SecretFilter;
import dev.pileus.model.text.Tone;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the entries of one [RecordedPeriod]. It is discarded when a transaction fails, since its
/// in-memory state then no longer matches the file. Not thread-safe.
final class PeriodWriter {
    /// How long the console's copy of the cluster state may take to catch up after lifecycle events
    /// were missed.
    private static final Duration CATCHING_UP = Duration.ofSeconds(30);

    /// A recording gap shorter than this gets no entry if nothing changed in it and the previous
    /// console was closed or killed; such gaps occur when another console takes over.
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(2);

    /// The maximum number of differences that the entry of a recording gap lists.
    private static final int LISTED = 200;

    private final List<HistoryTrack> tracks;
    private final List<ChangeTracker<?>> trackers = new ArrayList<>();
    private final Observer observer = new Observer();
    private final EntryMaker maker = new EntryMaker();
    private final EntryJoiner joiner = new EntryJoiner();
    private final List<SubjectDifference> missed = new ArrayList<>();
    private final Instant start;
    private ClusterImage image;
    private long id;
    private @Nullable RecordedEntry gap;
    private Instant gapOpenUntil = Instant.MIN;
    private Instant deafUntil = Instant.MIN;

    PeriodWriter(List<HistoryTrack> tracks, Instant start, ClusterImage image) {
        this.tracks = tracks;
        this.start = start;
        this.image = image;
        SubjectValues.ALL.forEach(kind -> trackers.add(new ChangeTracker<>(kind)));
    }

    long id() {
        return id;
    }

    /// Returns the cluster state that was recorded last.
    ClusterImage image() {
        return image;
    }

    /// Begins a recording period, and stores an entry for the gap since the previous one with what
    /// changed in it.
    ///
    /// @param afterFault whether a fault of the file has prolonged the gap
    void begin(Connection database, boolean afterFault) throws SQLException {
        var previous = PeriodTable.last(database);
        id = PeriodTable.begin(database, start);
        maker.learnNames(image);
        // Takes the current leader and the already failed operations as the baseline, without
        // recording them: the previous recording period may have done so.
        observer.look(new ClusterUpdate(image, ClusterDelta.between(image, image)));
        for (var tracker : trackers) {
            var differences = tracker.look(database, image);
            if (previous.isPresent()) {
                missed.addAll(differences);
            }
        }
        if (previous.isPresent()) {
            var since = previous.get().end().isAfter(start) ? start : previous.get().end();
            var ending = previous.get().ending();
            var reason = afterFault && ending != Ending.UNWRITABLE ? Ending.NONE : ending;
            var content = new Gap(since, reason, List.of(), List.of(), true);
            gap = RecordedEntry.of(start, Tone.NEUTRAL, content, HistorySubject.server());
            if (reason == Ending.LINK_LOST || reason == Ending.SUSPENDED) {
                gapOpenUntil = start.plus(CATCHING_UP);
            }
            saveGap(database);
        }
        for (var track : tracks) {
            track.createTables(database);
            track.begin(database, start, image);
        }
    }

    void write(Connection database, Instant now, ClusterImage newest, List<Heard> events)
            throws SQLException {
        maker.learnNames(newest);
        for (var heard : events) {
            var event = heard.event();
            var lifecycle = event.lifecycle();
            if (lifecycle.isPresent()) {
                var subject = HistorySubject.keyed(lifecycle.get().source(), event.project());
                var at = heard.at().isBefore(start) ? start : heard.at();
                var action = EventNames.listed(lifecycle.get().action(), subject);
                if (action.isPresent()) {
                    var entry = maker.event(at, event, lifecycle.get(), action.get(), subject);
                    joiner.hear(database, subject, entry, event.location());
                }
            }
        }
        if (!(image.link() instanceof Link.Connected link && link.live())) {
            deafUntil = now.plus(CATCHING_UP);
        }
        var update = new ClusterUpdate(newest, ClusterDelta.between(image, newest));
        recordRun(database, now, newest);
        image = newest;
        if (!update.delta().isEmpty()) {
            for (var notice : observer.look(update)) {
                var entry = maker.notice(now, notice, newest);
                if (entry.isPresent()) {
                    EntryTable.save(database, entry.get());
                }
            }
            compare(database, now);
            for (var track : tracks) {
                track.record(database, now, update);
            }
        }
        joiner.expire(database, now);
    }

    /// Stores the `instance-updated` events that were held back until the instance's changed
    /// settings are seen, since the recording period ends.
    void end(Connection database) throws SQLException {
        joiner.expire(database, Instant.MAX);
    }

    /// Stores the progress of a rolling maintenance that another computer executes. That of this
    /// computer is in the file before it is published.
    private void recordRun(Connection database, Instant now, ClusterImage newest)
            throws SQLException {
        var run = OwnWork.of(newest).run();
        if (run.equals(OwnWork.of(image).run())) {
            return;
        }
        var entry =
                run.flatMap(WorkEntries::event)
                        .map(event -> WorkEntries.entry(event, now, SecretFilter::text));
        if (entry.isPresent() && !EntryTable.contains(database, entry.get())) {
            EntryTable.save(database, entry.get());
        }
    }

    private void compare(Connection database, Instant now) throws SQLException {
        boolean gapChanged = false;
        for (var tracker : trackers) {
            boolean begun = tracker.hasBegun();
            var differences = tracker.look(database, image);
            if (!begun) {
                gapChanged |= tracker.hasBegun();
                missed.addAll(differences);
                continue;
            }
            for (var difference : differences) {
                if (now.isBefore(gapOpenUntil) && !joiner.hasHeardOf(difference.subject())) {
                    gapChanged = true;
                    missed.add(difference);
                } else {
                    record(database, now, difference);
                }
            }
        }
        if (gapChanged) {
            saveGap(database);
        }
    }

    /// Stores a difference between two cluster states. A creation, a deletion or a change of an
    /// instance's status is stored only if events were missed, since lifecycle events normally
    /// report those.
    private void record(Connection database, Instant now, SubjectDifference difference)
            throws SQLException {
        var subject = difference.subject();
        var shown = maker.shown(subject);
        boolean untold = now.isBefore(deafUntil) && !joiner.hasHeardOf(subject);
        if (difference.type() != SubjectDifference.Type.CHANGED) {
            if (untold) {
                var content = new RecordedEntry.Observed(difference.type());
                EntryTable.save(database, RecordedEntry.of(now, Tone.NEUTRAL, content, shown));
            } else if (!shown.equals(subject)) {
                joiner.rename(database, subject, shown);
            }
            return;
        }
        boolean withStatus = untold && subject.kind() == Kind.INSTANCE;
        var changes =
                difference.changes().stream()
                        .filter(one -> withStatus || !one.key().equals(SubjectValues.STATUS))
                        .toList();
        if (changes.isEmpty() || joiner.explain(database, now, subject, changes)) {
            return;
        }
        var entry = EntryJoiner.observed(now, shown, changes);
        if (changes.stream().map(ValueChange::key).allMatch("groups"::equals)) {
            entry = entry.by(joiner.onlyAuthor(Kind.GROUP));
        }
        joiner.observe(database, subject, entry);
    }

    private void saveGap(Connection database) throws SQLException {
        var entry = gap;
        if (entry == null || !(entry.content() instanceof Gap old)) {
            return;
        }
        boolean complete = true;
        for (var tracker : trackers) {
            complete &= tracker.hasBegun() || !KnownValues.hasAny(database, tracker.kind());
        }
        boolean closed = old.reason() == Ending.CLOSED || old.reason() == Ending.NONE;
        if (closed && missed.isEmpty() && old.since().plus(SHORTEST_GAP).isAfter(start)) {
            return;
        }
        var listed =
                missed.stream()
                        .limit(LISTED)
                        .map(one ->
                                new SubjectDifference(
                                        maker.shown(one.subject()), one.type(), one.changes()))
                        .toList();
        var content = new Gap(old.since(), old.reason(), listed, counts(), complete);
        gap =
                EntryTable.save(
                        database,
                        RecordedEntry.of(start, Tone.NEUTRAL, content, entry.subject())
                                .numbered(entry.id()));
    }

    private List<Gap.Count> counts() {
        return missed.stream()
                .collect(
                        Collectors.groupingBy(
                                one -> new Gap.Count(one.subject().kind(), one.type(), 0),
                                Collectors.mapping(SubjectDifference::subject, Collectors.toSet())))
                .entrySet()
                .stream()
                .map(one ->
                        new Gap.Count(
                                one.getKey().kind(), one.getKey().type(), one.getValue().size()))
                .sorted(Comparator.comparing(Gap.Count::kind).thenComparing(Gap.Count::type))
                .toList();
    }
}
