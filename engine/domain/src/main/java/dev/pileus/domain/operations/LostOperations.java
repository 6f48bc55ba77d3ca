package dev.pileus.domain.operations;

import dev.pileus.api.Event;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.operations.OperationsRepository.StoredOperation;
import dev.pileus.domain.operations.RunningTask.OperationPhase;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Sends this member's clients a failure event for each operation whose member went offline, left
/// or restarted. That member never reports the end, so clients waiting for the event would hang.
/// Thread-safe.
public final class LostOperations implements AutoCloseable {
    /// The maximum number of IDs remembered of finished operations, and separately of this member's
    /// own operations.
    private static final int REMEMBERED = 10_000;

    private final Database database;
    private final ThisMember here;
    private final EventHub events;
    private final Predicate<String> isOnline;
    private final InstantSource time;
    private final ChangeSubscription subscription;

    /// The other members' running operations as of the previous check, by ID.
    private final Map<String, StoredOperation> noted = new HashMap<>();

    /// The IDs of the operations whose final event clients have been sent.
    private final Set<String> ended =
            Collections.synchronizedSet(Collections.newSetFromMap(memory()));

    /// The IDs of this member's operations. The member name in their rows cannot identify them,
    /// since joining a cluster changes that name.
    private final Set<String> own =
            Collections.synchronizedSet(Collections.newSetFromMap(memory()));

    /// Creates the detector of lost operations and subscribes it to the operation events.
    ///
    /// @param isOnline tests whether the named member is online
    public LostOperations(
            Database database,
            ThisMember here,
            EventHub events,
            Predicate<String> isOnline,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.events = events;
        this.isOnline = isOnline;
        this.time = time;
        this.subscription = events.subscribe(this::hear);
    }

    private static Map<String, Boolean> memory() {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                return size() > REMEMBERED;
            }
        };
    }

    private void hear(Event event, boolean local) {
        var operation = event.operation();
        if (local) {
            operation.map(Operation::id).ifPresent(own::add);
        }
        operation.filter(Operation::isFinished).map(Operation::id).ifPresent(ended::add);
    }

    /// Publishes a failure for each operation that vanished without a final event or whose member
    /// is offline.
    ///
    /// @return whether other members still have running operations, so that another check is needed
    public synchronized boolean publishLost() {
        var now = new HashMap<String, StoredOperation>();
        Predicate<String> isOpen = id -> !own.contains(id) && !ended.contains(id);
        for (var task : database.read(reader -> OperationsRepository.tasks(reader, isOpen))) {
            if (!task.member().equals(here.name())) {
                now.put(task.id(), task);
            }
        }
        var gone = new HashMap<>(noted);
        gone.keySet().removeAll(now.keySet());
        gone.values()
                .forEach(task ->
                        tellLost(
                                task,
                                "Cluster member \"%s\" was restarted, has left, or was out of reach: whether this was done is not known"));
        var online = new HashMap<String, Boolean>();
        now.values().stream()
                .filter(task -> !online.computeIfAbsent(task.member(), isOnline::test))
                .forEach(task ->
                        tellLost(
                                task,
                                "Cluster member \"%s\" does not answer any more: whether this was done is not known"));
        noted.clear();
        noted.putAll(now);
        return !now.isEmpty();
    }

    private void tellLost(StoredOperation task, String why) {
        if (!ended.add(task.id())) {
            return;
        }
        var lost =
                new Operation(
                        task.id(),
                        task.kind().title(),
                        task.description(),
                        task.createdAt(),
                        time.instant(),
                        OperationPhase.FAILURE.word(),
                        OperationPhase.FAILURE.code(),
                        task.resources(),
                        new TreeMap<>(),
                        false,
                        why.formatted(task.member()),
                        task.member());
        events.relay(
                new Event(
                        Event.OPERATION,
                        time.instant(),
                        task.member(),
                        task.project(),
                        Json.mapper().valueToTree(lost)));
    }

    @Override
    public void close() {
        subscription.close();
    }
}
