package dev.pileus.model.cluster;

import dev.pileus.client.ClientException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends requests that may be refused, or several at once. All methods block.
public final class Reads {
    private static final Logger LOG = LoggerFactory.getLogger(Reads.class);
    private static final int AT_ONCE = 8;

    private Reads() {}

    /// Returns the result of a request; empty for a 404. Throws any other failure.
    public static <T> Optional<T> ifFound(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException failure) {
            if (failure.isNotFound()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /// Returns the result of a request; empty if it fails, which never means "there is none".
    public static <T> Optional<T> attempt(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException failure) {
            LOG.debug("An optional request has failed: {}", failure.getMessage());
            return Optional.empty();
        }
    }

    /// Reads for several subjects at once, and joins the results in their order.
    public static <S, T> List<T> each(Collection<S> subjects, Function<S, Stream<T>> read) {
        return subjects.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, (S one) -> read.apply(one).toList()))
                .flatMap(List::stream)
                .toList();
    }

    /// Reads a value for several subjects at once, and leaves out those that have none.
    public static <S, T> Map<S, T> byKey(Collection<S> subjects, Function<S, Optional<T>> read) {
        return each(subjects, one -> read.apply(one).map(value -> Map.entry(one, value)).stream())
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
