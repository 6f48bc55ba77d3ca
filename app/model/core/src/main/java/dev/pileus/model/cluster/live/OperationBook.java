package dev.pileus.model.cluster.live;

import dev.pileus.api.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Merges the operations from lists and events. Servers drop finished ones after seconds (contract
/// 5.2); this class keeps them long enough for users to see the outcome. Thread-safe.
final class OperationBook {
    private final Map<String, Entry> entries = new HashMap<>();

    /// The IDs of dropped operations that the server may still list: LXD keeps some for a day.
    private final Set<String> expired = new HashSet<>();

    private final Duration keep;

    /// Creates an empty operation list.
    ///
    /// @param keep how long a finished operation stays listed
    OperationBook(Duration keep) {
        this.keep = keep;
    }

    /// Records an operation received in an event.
    synchronized void heard(Operation operation, Instant at) {
        if (!expired.contains(operation.id())) {
            entries.merge(operation.id(), new Entry(operation, at, at), Entry::followedBy);
        }
    }

    /// Records a complete list. Drops unfinished operations that it lacks, since their member was
    /// restarted.
    ///
    /// @param asked when the list was requested; operations reported later are kept, as they may be
    ///   newer than the list
    synchronized void listed(List<Operation> operations, Instant asked, Instant at) {
        operations.forEach(operation -> heard(operation, at));
        var listed = ids(operations);
        expired.retainAll(listed);
        entries.values().removeIf(entry -> entry.isOmitted(listed, asked));
    }

    /// Returns the members with operations that [#listed] would drop.
    synchronized Set<String> membersOmitted(List<Operation> operations, Instant asked) {
        var listed = ids(operations);
        return entries.values().stream()
                .filter(entry -> entry.isOmitted(listed, asked))
                .map(entry -> entry.operation.location())
                .collect(Collectors.toSet());
    }

    private static Set<String> ids(List<Operation> operations) {
        return operations.stream().map(Operation::id).collect(Collectors.toSet());
    }

    /// Returns the operations, oldest first, after dropping the expired ones.
    synchronized List<Operation> operations(Instant now) {
        entries.values().stream()
                .filter(entry -> entry.isOver(now.minus(keep)))
                .forEach(entry -> expired.add(entry.operation.id()));
        entries.keySet().removeAll(expired);
        return entries.values().stream()
                .map(Entry::operation)
                .sorted(Comparator.comparing(Operation::createdAt).thenComparing(Operation::id))
                .toList();
    }

    /// A stored operation with the times at which it was last reported and last changed.
    ///
    /// @param heard when an event or a list last contained the operation
    /// @param changed when its stored state arrived; for a finished one, when its end first did
    private record Entry(Operation operation, Instant heard, Instant changed) {
        /// Merges a later report. Lists and events may arrive out of order, so a finished operation
        /// never becomes unfinished again.
        private Entry followedBy(Entry later) {
            var stale =
                    operation.isFinished()
                            || later.operation.updatedAt().isBefore(operation.updatedAt())
                            || onlyLacksProgress(later.operation);
            return stale && !later.operation.isFinished()
                    ? new Entry(operation, later.heard, changed)
                    : new Entry(
                            later.operation,
                            later.heard,
                            operation.isFinished() ? changed : later.changed);
        }

        /// Returns whether a later report differs only in lacking the progress, which the operation
        /// lists of LXD 6.8 and newer leave out.
        private boolean onlyLacksProgress(Operation later) {
            return later.statusCode() == operation.statusCode()
                    && later.updatedAt().equals(operation.updatedAt())
                    && later.progress().isEmpty()
                    && !operation.progress().isEmpty();
        }

        private boolean isOmitted(Set<String> listed, Instant asked) {
            return !operation.isFinished()
                    && !listed.contains(operation.id())
                    && heard.isBefore(asked);
        }

        private boolean isOver(Instant limit) {
            return operation.isFinished() && changed.isBefore(limit);
        }
    }
}
