package dev.pileus.model.cluster.figures;

import dev.pileus.api.InstanceState;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.live.InstanceStateWatch;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The recent usage of the instances whose states were read. Servers keep no such history, so it
/// begins when an instance is first displayed. Thread-safe.
public final class UsageLog {
    private static final int MOST_INSTANCES = 500;
    private static final double NANOSECONDS = 1e9;
    private static final String ROOT_DISK = "root";

    private final InstantSource time;

    /// The samples of each instance, ordered by the time of its last reading so that the least
    /// recently read is evicted first.
    private final LinkedHashMap<InstanceKey, UsageSeries> series = new LinkedHashMap<>();

    public UsageLog(InstantSource time) {
        this.time = time;
    }

    /// Records a reading of an instance's state. A failed reading, or one of a stopped instance,
    /// leaves a gap in the samples.
    public synchronized void add(InstanceStateWatch.Reading reading) {
        var samples = series.computeIfAbsent(reading.instance(), _ -> new UsageSeries());
        series.putLast(reading.instance(), samples);
        if (series.size() > MOST_INSTANCES) {
            series.pollFirstEntry();
        }
        reading.state()
                .filter(state -> state.pid() > 0)
                .ifPresentOrElse(
                        state ->
                                samples.add(
                                        reading.time(),
                                        state.pid(),
                                        gauges(state),
                                        counters(state)),
                        () -> samples.add(reading.time(), 0, Map.of(), Map.of()));
    }

    /// Returns an instance's current resource usage; empty if it was not read in the last minute.
    public synchronized Optional<UsageSample> current(InstanceKey instance) {
        return Optional.ofNullable(series.get(instance))
                .flatMap(one -> one.current(time.instant()));
    }

    /// Returns the samples of an instance's last 15 minutes, oldest first.
    public synchronized List<UsageSample> samples(InstanceKey instance) {
        return Optional.ofNullable(series.get(instance))
                .map(UsageSeries::samples)
                .orElse(List.of());
    }

    /// Returns an instance's memory and root disk usage. Omits values of 0 or -1, which servers
    /// report for what they cannot measure, such as the space used in a `dir` pool or the memory of
    /// a virtual machine without an agent.
    private static Map<Figure, Double> gauges(InstanceState state) {
        var values = new EnumMap<Figure, Double>(Figure.class);
        values.put(Figure.MEMORY, (double) state.memory().usage());
        Optional.ofNullable(state.disk().get(ROOT_DISK))
                .ifPresent(root -> values.put(Figure.DISK, (double) root.usage()));
        values.values().removeIf(value -> value <= 0);
        return values;
    }

    private static Map<Figure, Double> counters(InstanceState state) {
        var values = new EnumMap<Figure, Double>(Figure.class);
        if (state.cpu().usage() > 0) {
            values.put(Figure.CPU, state.cpu().usage() / NANOSECONDS);
        }
        var cards = cards(state);
        if (!cards.isEmpty()) {
            values.put(Figure.RECEIVED, total(cards, InstanceState.Counters::bytesReceived));
            values.put(Figure.SENT, total(cards, InstanceState.Counters::bytesSent));
        }
        return values;
    }

    /// Returns the interfaces that lead out of the instance. A bridge inside it would count the
    /// same traffic again, so interfaces with a peer on the host are preferred.
    private static List<InstanceState.Interface> cards(InstanceState state) {
        var all =
                state.network().values().stream()
                        .filter(one -> !one.type().equals("loopback"))
                        .toList();
        var plugged = all.stream().filter(one -> !one.hostName().isEmpty()).toList();
        return plugged.isEmpty() ? all : plugged;
    }

    private static double total(
            List<InstanceState.Interface> cards, ToLongFunction<InstanceState.Counters> counter) {
        return cards.stream().map(InstanceState.Interface::counters).mapToLong(counter).sum();
    }
}
