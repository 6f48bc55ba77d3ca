package dev.pileus.model.backup.run;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/// Lets one thread at a time work on each of some named things. Thread-safe.
final class CaptureTurns {
    private final Map<String, Semaphore> byName = new ConcurrentHashMap<>();

    /// The turns that a thread has taken.
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    /// Waits for all names, in an order that avoids deadlocks.
    ///
    /// @throws FailedException if the thread is interrupted
    Turn take(Collection<String> names) {
        var taken = new ArrayList<Semaphore>();
        Turn turn =
                () -> {
                    taken.forEach(Semaphore::release);
                    taken.clear();
                };
        try {
            for (var name : new TreeSet<>(names)) {
                var next = byName.computeIfAbsent(name, _ -> new Semaphore(1, true));
                next.acquire();
                taken.add(next);
            }
            return turn;
        } catch (InterruptedException interrupted) {
            turn.close();
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.stopped"));
        }
    }
}
