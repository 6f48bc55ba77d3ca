package dev.pileus.model.history;

import dev.pileus.api.Event.Lifecycle;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// One change as users see it: the events that several members send for it, taken together.
///
/// @param entry the oldest of the events
/// @param locations the members on which the change took effect; empty for a cluster-wide change
/// @param users the requestors as the server names them
public record HistoryLine(HistoryEntry entry, List<String> locations, List<String> users) {
    /// The longest time between the first and the last event of one change.
    private static final Duration ONE_CHANGE = Duration.ofSeconds(10);

    public HistoryLine {
        locations = List.copyOf(locations);
        users = List.copyOf(users);
    }

    /// Merges history entries that belong to one change into one line each. Both lists are ordered
    /// newest first.
    public static List<HistoryLine> of(List<HistoryEntry> entries) {
        var changes = new ArrayList<List<HistoryEntry>>();
        var latest = new HashMap<HistorySubject, List<HistoryEntry>>();
        for (var entry : entries.reversed()) {
            var change = latest.get(entry.subject());
            if (change == null || !continues(change, entry)) {
                change = new ArrayList<>();
                changes.add(change);
                latest.put(entry.subject(), change);
            }
            change.add(entry);
        }
        return changes.reversed().stream().map(HistoryLine::line).toList();
    }

    /// Returns whether an event belongs to the same change as the earlier events. Each member
    /// reports a change once, except a creation, which it reports first as pending and then as
    /// done.
    private static boolean continues(List<HistoryEntry> change, HistoryEntry next) {
        var first = change.getFirst();
        return next.occurrence() instanceof Occurrence.Told(var action)
                && next.occurrence().equals(first.occurrence())
                && next.subject().kind() != HistorySubject.Kind.INSTANCE
                && Duration.between(first.at(), next.at()).abs().compareTo(ONE_CHANGE) <= 0
                && (action.endsWith("-created")
                        || change.stream()
                                .noneMatch(one -> one.location().equals(next.location())));
    }

    private static HistoryLine line(List<HistoryEntry> change) {
        var first = change.getFirst();
        var locations =
                change.stream()
                        .map(HistoryEntry::location)
                        .filter(name -> !name.isEmpty() && !name.equals("none"))
                        .distinct()
                        .toList();
        var users =
                change.stream()
                        .flatMap(one -> one.by().stream())
                        .map(Lifecycle.Requestor::username)
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .toList();
        return new HistoryLine(
                first, isLocal(first.subject(), locations) ? locations : List.of(), users);
    }

    /// Returns whether a change affects only the members named in its events, rather than the whole
    /// cluster. The event of a cluster-wide change also names a member, but only as the receiver of
    /// the request.
    private static boolean isLocal(HistorySubject subject, List<String> locations) {
        return switch (subject.kind()) {
            case INSTANCE, VOLUME, OTHER -> true;
            case STORAGE_POOL, NETWORK, IMAGE -> locations.size() > 1;
            default -> false;
        };
    }
}
