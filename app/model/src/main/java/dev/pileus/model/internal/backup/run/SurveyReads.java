package dev.pileus.model.internal.backup.run;

import dev.pileus.client.ClientException;
import dev.pileus.model.internal.backup.store.BackupOmission;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Sends the requests that find out what a cluster holds, and records each failure as an omission,
/// so that an unread list never passes for an empty one. Thread-safe.
final class SurveyReads {
    private static final int AT_ONCE = 8;

    private final Set<BackupOmission> omissions =
            Collections.synchronizedSet(new LinkedHashSet<>());

    /// Returns the result of a request; empty if it fails.
    ///
    /// @param path names what is read, below `/1.0`
    <T> Optional<T> get(String path, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException failed) {
            omit(BackupOmission.Reason.UNREAD, "/1.0/" + path, failed.reason());
            return Optional.empty();
        }
    }

    <T> List<T> list(String path, Supplier<List<T>> request) {
        return get(path, request).orElse(List.of());
    }

    void omit(BackupOmission.Reason reason, String subject, String detail) {
        omissions.add(new BackupOmission(reason, subject, detail));
    }

    List<BackupOmission> omissions() {
        return List.copyOf(omissions);
    }

    /// Returns the result of a request that a complete backup does not need; empty if it fails.
    static <T> Optional<T> optional(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException unknown) {
            return Optional.empty();
        }
    }

    /// Reads for several subjects at once, and joins the results in their order.
    static <S, T> List<T> each(Collection<S> subjects, Function<S, Stream<T>> read) {
        return subjects.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, (S one) -> read.apply(one).toList()))
                .flatMap(List::stream)
                .toList();
    }

    /// Reads a value for several subjects at once, and leaves out those that have none.
    static <S, T> Map<S, T> byKey(Collection<S> subjects, Function<S, Optional<T>> read) {
        return each(subjects, one -> read.apply(one).map(value -> Map.entry(one, value)).stream())
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
