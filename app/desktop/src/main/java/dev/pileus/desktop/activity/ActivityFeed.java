package dev.pileus.desktop.activity;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.operations.OperationBoard;
import dev.pileus.model.cluster.operations.RunningOperation;
import dev.pileus.model.connections.WorkEvents;
import dev.pileus.model.history.History;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.HistoryLine;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.history.WorkEntries;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// Keeps the activity pane in sync with a cluster's running operations and event history.
public final class ActivityFeed {
    private static final int OWN_EVENTS = 200;

    private final Deque<RecordedEntry> own = new ArrayDeque<>();
    private final KnownNames names = new KnownNames();
    private final Activity activity;
    private final ShownCluster cluster;
    private List<Activity.PastEvent> present = List.of();
    private List<Activity.PastEvent> earlier = List.of();

    /// When this connection first read the cluster, by the console's clock.
    private Optional<Instant> firstRead = Optional.empty();

    /// Creates a feed for a pane.
    ///
    /// @param cluster supplies the names of certificates and operations
    public ActivityFeed(Activity activity, ShownCluster cluster) {
        this.activity = activity;
        this.cluster = cluster;
    }

    /// Updates the pane until `lifetime` ends, then clears its operations and events.
    public void follow(OperationBoard operations, History history, Lifetime lifetime) {
        var work = coalesced(() -> show(operations.operations()), lifetime);
        var events = coalesced(() -> showHistory(history.entries()), lifetime);
        lifetime.follow(
                cluster.image(),
                image -> {
                    learnLink(image);
                    names.learnOperations(image.operations());
                    if (names.learnClients(image.certificates())) {
                        events.run();
                    }
                });
        var running = operations.subscribe(_ -> work.run());
        var happened = history.subscribe(_ -> events.run());
        lifetime.atEnd(activity.events()::clear);
        lifetime.atEnd(activity.work()::clear);
        lifetime.atEnd(running::close);
        lifetime.atEnd(happened::close);
        show(operations.operations());
        showHistory(history.entries());
    }

    void learnLink(ClusterImage image) {
        if (firstRead.isEmpty() && image.link() instanceof Link.Connected) {
            firstRead = Optional.of(image.takenAt());
        }
    }

    /// Lists the console's own work among the events, until `lifetime` ends.
    public void follow(WorkEvents work, InstantSource time, Lifetime lifetime) {
        work.subscribe(event -> {
            var entry = WorkEntries.entry(event, time.instant(), text -> text);
            FxThread.later(() -> {
                if (!lifetime.hasEnded()) {
                    showOwn(entry);
                }
            });
        });
    }

    private void showOwn(RecordedEntry entry) {
        own.addFirst(entry);
        if (own.size() > OWN_EVENTS) {
            own.removeLast();
        }
        showEvents();
    }

    /// Returns a thread-safe trigger that queues `update` on the FX thread, unless it is queued
    /// already.
    private static Runnable coalesced(Runnable update, Lifetime lifetime) {
        var queued = new AtomicBoolean();
        return () -> {
            if (!queued.getAndSet(true)) {
                FxThread.later(() -> {
                    queued.set(false);
                    if (!lifetime.hasEnded()) {
                        update.run();
                    }
                });
            }
        };
    }

    /// Replaces the pane's events of this connection with the given history entries. Appending them
    /// instead would let the pane grow without limit.
    void showHistory(List<HistoryEntry> entries) {
        present = HistoryLine.of(entries).stream().map(this::row).toList();
        showEvents();
    }

    private Activity.PastEvent row(HistoryLine line) {
        var entry = line.entry();
        return entry.occurrence() instanceof History.Occurrence.ConnectionLost(var trouble)
                        && firstRead.map(entry.at()::isBefore).orElse(true)
                ? HistoryTexts.earlierOutage(entry, trouble)
                : HistoryTexts.row(line, names);
    }

    /// Sets the history entries recorded before this connection was opened.
    public void showEarlier(List<RecordedEntry> entries) {
        earlier = entries.stream().map(HistoryTexts::row).toList();
        showEvents();
    }

    private void showEvents() {
        activity.events()
                .setAll(
                        newestFirst(
                                own.stream().map(HistoryTexts::row).toList(), present, earlier));
    }

    /// Inserts own and earlier events by time; that of a recording gap is dated at the gap's end.
    /// Keeps the present ones in their order of arrival, since they are dated by several clocks.
    static List<Activity.PastEvent> newestFirst(
            List<Activity.PastEvent> own,
            List<Activity.PastEvent> present,
            List<Activity.PastEvent> earlier) {
        var inserted =
                Stream.concat(own.stream(), earlier.stream())
                        .sorted(Comparator.comparing(Activity.PastEvent::at).reversed())
                        .toList();
        var rows = new ArrayList<>(present);
        int index = 0;
        for (var event : inserted) {
            while (index < rows.size() && rows.get(index).at().isAfter(event.at())) {
                index++;
            }
            rows.add(index++, event);
        }
        return rows;
    }

    private void show(List<RunningOperation> rows) {
        activity.work().setAll(WorkRows.of(rows));
    }
}
