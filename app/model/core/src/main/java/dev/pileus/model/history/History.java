package dev.pileus.model.history;

import dev.pileus.api.Event;
import dev.pileus.api.Event.Lifecycle;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.history.History.HistoryEntry.Severity;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A bounded in-memory log of what happened in one cluster since the console opened it.
/// Thread-safe.
public final class History implements AutoCloseable {
    private final Observer observer = new Observer();
    private final Deque<HistoryEntry> entries = new ArrayDeque<>();
    private final List<Consumer<HistoryEntry>> subscribers = new CopyOnWriteArrayList<>();
    private final InstantSource time;
    private final int capacity;
    private long numbers;

    private Subscription images = () -> {};
    private Subscription events = () -> {};

    History(InstantSource time, int capacity) {
        this.time = time;
        this.capacity = capacity;
    }

    /// Records the lifecycle events and state changes of a cluster until closed.
    ///
    /// @param capacity the maximum number of entries; older ones are dropped
    public static History of(LiveCluster cluster, InstantSource time, int capacity) {
        var history = new History(time, capacity);
        history.images = cluster.subscribe(history::look);
        history.events = cluster.onEvent(history::hear);
        return history;
    }

    /// Returns the entries, newest first.
    public synchronized List<HistoryEntry> entries() {
        return List.copyOf(entries);
    }

    /// Registers a subscriber for each entry that is added after this call.
    public Subscription subscribe(Consumer<HistoryEntry> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public void close() {
        images.close();
        events.close();
    }

    void look(ClusterUpdate update) {
        for (var notice : observer.look(update)) {
            add(
                    time.instant(),
                    notice.severity(),
                    notice.occurrence(),
                    notice.subject(),
                    "",
                    Optional.empty());
        }
    }

    void hear(Event event) {
        event.lifecycle()
                .ifPresent(lifecycle -> {
                    var subject = HistorySubject.of(lifecycle.source(), event.project());
                    EventNames.listed(lifecycle.action(), subject)
                            .ifPresent(action -> add(event, lifecycle, action, subject));
                });
    }

    private void add(Event event, Lifecycle lifecycle, String action, HistorySubject subject) {
        add(
                event.timestamp().equals(Instant.EPOCH) ? time.instant() : event.timestamp(),
                severity(lifecycle.action()),
                new Occurrence.Told(action),
                subject,
                event.location(),
                Optional.ofNullable(lifecycle.requestor()));
    }

    static Severity severity(String action) {
        return switch (action) {
            case "cluster-member-restored", "cluster-member-added" -> Severity.GOOD;
            case "cluster-member-removed", "cluster-member-healed", "cluster-disabled" ->
                    Severity.WARNING;
            default -> Severity.INFO;
        };
    }

    private void add(
            Instant at,
            Severity severity,
            Occurrence occurrence,
            HistorySubject subject,
            String location,
            Optional<Lifecycle.Requestor> by) {
        HistoryEntry entry;
        synchronized (this) {
            numbers++;
            entry = new HistoryEntry(numbers, at, severity, occurrence, subject, location, by);
            entries.addFirst(entry);
            if (entries.size() > capacity) {
                entries.removeLast();
            }
        }
        subscribers.forEach(subscriber -> subscriber.accept(entry));
    }

    /// One entry of the history.
    ///
    /// @param number a unique sequence number
    /// @param at by the server's clock for lifecycle events, otherwise by the console's
    /// @param location the member where it happened; empty if unknown
    /// @param by the requestor, if the lifecycle event names one
    public record HistoryEntry(
            long number,
            Instant at,
            Severity severity,
            Occurrence occurrence,
            HistorySubject subject,
            String location,
            Optional<Lifecycle.Requestor> by) {
        /// The severity of an entry.
        public enum Severity {
            INFO,
            /// Good news, such as a member that has recovered or joined.
            GOOD,
            WARNING,
            ERROR;

            public Tone tone() {
                return switch (this) {
                    case INFO -> Tone.NEUTRAL;
                    case GOOD -> Tone.OK;
                    case WARNING -> Tone.CAUTION;
                    case ERROR -> Tone.DANGER;
                };
            }
        }
    }

    /// What a history entry reports: a lifecycle event, or a change that the console has observed.
    public sealed interface Occurrence {
        /// The server sent a lifecycle event, or the console saw an outage begin or end.
        ///
        /// @param action e.g. `instance-migrated`; the list is open
        record Told(String action) implements Occurrence {}

        /// A member's status changed.
        ///
        /// @param message the server's status message, e.g. the time of the last heartbeat
        record StatusChanged(MemberStatus before, MemberStatus after, String message)
                implements Occurrence {}

        /// Another member became the database leader.
        ///
        /// @param before name of the old leader, empty when unknown
        record LeaderMoved(String before) implements Occurrence {}

        /// An operation failed.
        ///
        /// @param error the server's error message
        record OperationFailed(OperationWork work, String error) implements Occurrence {}

        /// The console cannot read the cluster any more.
        record ConnectionLost(Trouble trouble) implements Occurrence {}

        /// The console can read the cluster again.
        record ConnectionBack() implements Occurrence {}
    }
}
