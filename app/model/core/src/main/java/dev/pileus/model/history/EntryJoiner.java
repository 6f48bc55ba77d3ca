package dev.pileus.model.history;

import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry.Author;
import dev.pileus.model.history.RecordedEntry.Observed;
import dev.pileus.model.history.RecordedEntry.Reported;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.text.Tone;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Joins lifecycle events, which name an author but no values, with differences between cluster
/// states, which have values but no author. Either may come first. A difference that several
/// authors could have caused is attributed to none. Not thread-safe.
final class EntryJoiner {
    /// How long a lifecycle event stays open to be joined with the changed values that it caused.
    private static final Duration EVENT_WAITS = Duration.ofSeconds(30);

    /// How long an observed change of values stays open to be joined with the lifecycle event that
    /// explains it.
    private static final Duration DIFFERENCE_WAITS = Duration.ofSeconds(3);

    /// How long after a profile change the `instance-updated` events are assumed to result from it.
    private static final Duration PROFILE_TAKES = Duration.ofMinutes(1);

    /// The longest time between the events that several members send for one change.
    private static final Duration ONE_CHANGE = Duration.ofSeconds(10);

    /// The `instance-updated` event. Servers also send it for each instance of a changed profile,
    /// so it is held back. It is stored when a change of the instance's own values is observed, or
    /// after 30 seconds if no profile has changed around that time.
    private static final Reported INSTANCE_UPDATED = new Reported("instance-updated");

    private final Map<HistorySubject, List<Open>> recent = new LinkedHashMap<>();
    private Instant profileUntil = Instant.MIN;

    /// A recent history entry that may still receive its author or its changed values.
    private static final class Open {
        private final Set<String> members = new HashSet<>();
        private RecordedEntry entry;
        private Instant waitsUntil;
        private boolean inherited;

        /// Whether a profile's update event followed this instance event; servers send it after the
        /// events of the profile's instances.
        private boolean beforeProfile;

        Open(RecordedEntry entry, Duration waits) {
            this.entry = entry;
            waitsUntil = entry.at().plus(waits);
        }

        boolean waits(Instant now) {
            return now.isBefore(waitsUntil);
        }
    }

    /// Records a lifecycle event, and merges it with a duplicate from another member or with an
    /// observed change that it explains.
    ///
    /// @param subject the entity that the event is about, identified as in observed changes: a
    ///   certificate by its fingerprint, not its display name
    /// @param member the member that sent it
    void hear(Connection database, HistorySubject subject, RecordedEntry event, String member)
            throws SQLException {
        var now = event.at();
        if (subject.kind() == Kind.PROFILE && changesValues(event)) {
            profileChanged(now);
            recent.values()
                    .forEach(all -> all.forEach(one -> one.beforeProfile = one.entry.id() == 0));
        }
        var list = recent.computeIfAbsent(subject, _ -> new ArrayList<>());
        var last = list.isEmpty() ? null : list.getLast();
        if (last != null && repeats(last, event, member)) {
            last.members.add(member);
            last.waitsUntil =
                    now.plus(last.entry.changes().isEmpty() ? EVENT_WAITS : Duration.ZERO);
            if (!isClient(last.entry.author()) && isClient(event.author())) {
                last.entry = EntryTable.save(database, last.entry.by(event.author()));
            }
            return;
        }
        var open = new Open(event, EVENT_WAITS);
        open.members.add(member);
        if (last != null
                && last.entry.content() instanceof Observed
                && last.waits(now)
                && changesValues(event)) {
            list.removeLast();
            open.waitsUntil = now;
            open.entry =
                    EntryTable.save(
                            database, event.numbered(last.entry.id()).with(last.entry.changes()));
        } else if (!event.content().equals(INSTANCE_UPDATED)) {
            open.entry = EntryTable.save(database, event);
        } else if (now.isBefore(profileUntil)) {
            open.inherited = true;
        }
        list.add(open);
    }

    /// Returns whether an event about a subject arrived recently.
    boolean hasHeardOf(HistorySubject subject) {
        return recent.getOrDefault(subject, List.of()).stream()
                .anyMatch(open -> open.entry.content() instanceof Reported);
    }

    /// Adds observed value changes to the recent lifecycle event that explains them.
    ///
    /// @return false if no event waits for them
    boolean explain(
            Connection database, Instant now, HistorySubject subject, List<ValueChange> changes)
            throws SQLException {
        if (subject.kind() == Kind.PROFILE) {
            profileChanged(now);
        }
        var waiting = waiting(subject, now).toList();
        if (waiting.isEmpty()) {
            return false;
        }
        if (waiting.stream().map(open -> open.entry.author().identity()).distinct().count() > 1) {
            EntryTable.save(database, observed(now, subject, changes));
        } else {
            var first = waiting.getFirst();
            var all = Stream.concat(first.entry.changes().stream(), changes.stream()).toList();
            first.entry = EntryTable.save(database, first.entry.with(all));
            first.waitsUntil = now;
        }
        // Gives the entity's other unmatched lifecycle events at most 3 more seconds to be joined:
        // the values that they changed are among those just observed, or will be observed next.
        var soon = now.plus(DIFFERENCE_WAITS);
        waiting.stream().filter(open -> open.waits(soon)).forEach(open -> open.waitsUntil = soon);
        return true;
    }

    /// Returns the author if all recent lifecycle events for one kind of entity have the same one;
    /// otherwise `Author.UNKNOWN`.
    Author onlyAuthor(Kind kind) {
        var authors =
                recent.entrySet().stream()
                        .filter(one -> one.getKey().kind() == kind)
                        .flatMap(one -> one.getValue().stream())
                        .map(open -> open.entry.author())
                        .toList();
        return authors.stream().map(Author::identity).distinct().count() == 1
                ? authors.getFirst()
                : Author.UNKNOWN;
    }

    /// Stores an observed change that no lifecycle event explains yet; an event that arrives
    /// shortly after may still be joined to it.
    void observe(Connection database, HistorySubject subject, RecordedEntry change)
            throws SQLException {
        recent.computeIfAbsent(subject, _ -> new ArrayList<>())
                .add(new Open(EntryTable.save(database, change), DIFFERENCE_WAITS));
    }

    /// Gives the recent entries about a subject another display name.
    void rename(Connection database, HistorySubject subject, HistorySubject shown)
            throws SQLException {
        for (var open : recent.getOrDefault(subject, List.of())) {
            open.entry = EntryTable.save(database, open.entry.about(shown));
        }
    }

    /// Stops joining the lifecycle events and observed changes that are too old to be matched.
    /// Stores the held-back `instance-updated` events among them, unless a profile change explains
    /// them.
    void expire(Connection database, Instant now) throws SQLException {
        for (var list : recent.values()) {
            for (var each = list.iterator(); each.hasNext(); ) {
                var open = each.next();
                if (!open.waits(now) && !now.isBefore(open.entry.at().plus(EVENT_WAITS))) {
                    each.remove();
                    if (open.entry.id() == 0 && !open.inherited) {
                        EntryTable.save(database, open.entry);
                    }
                }
            }
        }
        recent.values().removeIf(List::isEmpty);
    }

    static RecordedEntry observed(Instant at, HistorySubject subject, List<ValueChange> changes) {
        return RecordedEntry.of(
                        at, Tone.NEUTRAL, new Observed(SubjectDifference.Type.CHANGED), subject)
                .with(changes);
    }

    private Stream<Open> waiting(HistorySubject subject, Instant now) {
        var all =
                recent.getOrDefault(subject, List.of()).stream()
                        .filter(open -> open.waits(now) && changesValues(open.entry))
                        .toList();
        boolean direct = all.stream().anyMatch(open -> !open.beforeProfile);
        var candidates = all.stream().filter(open -> !direct || !open.beforeProfile).toList();
        // Prefers events with a named author over those caused by a profile change, for which Incus
        // names no author.
        boolean named = candidates.stream().anyMatch(open -> isClient(open.entry.author()));
        return candidates.stream()
                .filter(open -> !named || !open.inherited || isClient(open.entry.author()));
    }

    private void profileChanged(Instant now) {
        profileUntil = now.plus(PROFILE_TAKES);
        recent.values().forEach(list -> list.forEach(open -> open.inherited = true));
    }

    private static boolean changesValues(RecordedEntry entry) {
        return entry.content() instanceof Reported(var action)
                && (action.endsWith("-updated")
                        || action.equals("instance-migrated")
                        || action.equals("instance-restored"));
    }

    /// Returns whether a lifecycle event is a duplicate of a recent history entry. Each member
    /// reports a change once, except a creation, which it reports first as pending and then as
    /// done.
    private static boolean repeats(Open open, RecordedEntry event, String member) {
        var first = open.entry;
        return event.content() instanceof Reported(var action)
                && first.content().equals(event.content())
                && event.location().isEmpty()
                && first.subject().kind() != Kind.INSTANCE
                && event.at().isBefore(first.at().plus(ONE_CHANGE))
                && (action.endsWith("-created") || !open.members.contains(member))
                && (!isClient(first.author())
                        || !isClient(event.author())
                        || first.author().identity().equals(event.author().identity()));
    }

    /// Returns whether an event's author is a known client, and not a member that only notifies the
    /// other members.
    private static boolean isClient(Author author) {
        return !author.identity().isEmpty() && !author.protocol().equals("cluster");
    }
}
