package dev.pileus.model.cluster.live;

import dev.pileus.api.InstanceState;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Repeater;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;

/// Polls the addresses and the usage of the instances that are being displayed. They are not part
/// of the cached cluster state: no event reports them, and a server has to enter each instance to
/// read them. Thread-safe.
public final class InstanceStateWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration GAP = Duration.ofMillis(400);

    /// Multiplied by the number of watched instances, gives the minimum interval between two reads
    /// of one instance. This limits repeated reads to five a second in total.
    private static final Duration PER_INSTANCE = Duration.ofMillis(200);

    private static final int AT_ONCE = 4;
    private static final int BATCH = 25;
    private static final int MOST_KEPT = 500;

    private final Function<InstanceKey, Optional<InstanceState>> reader;
    private final InstantSource time;
    private final Consumer<Map<InstanceKey, InstanceState>> subscriber;
    private final Repeater repeater;

    /// The latest reading of each instance, oldest first. Accessed by the polling thread only.
    private final LinkedHashMap<InstanceKey, Reading> readings = new LinkedHashMap<>();

    private volatile Set<InstanceKey> watched = Set.of();

    private volatile Set<InstanceKey> favoured = Set.of();
    private volatile Consumer<Reading> readingListener = _ -> {};

    /// The result of one request for the state of an instance.
    ///
    /// @param state empty if it could not be read
    /// @param time when the answer arrived
    public record Reading(InstanceKey instance, Optional<InstanceState> state, Instant time) {}

    /// Creates a watch that polls nothing until it is started.
    ///
    /// @param reader reads one instance's state; blocks, and returns empty if it cannot be read
    InstanceStateWatch(
            Function<InstanceKey, Optional<InstanceState>> reader,
            InstantSource time,
            Consumer<Map<InstanceKey, InstanceState>> subscriber) {
        this.reader = reader;
        this.time = time;
        this.subscriber = subscriber;
        repeater = new Repeater("instance-states", INTERVAL, GAP, this::poll);
    }

    void start() {
        repeater.start();
    }

    /// Watches these instances instead of the previous ones. Returns at once.
    public void watch(Set<InstanceKey> instances) {
        if (!instances.equals(watched)) {
            watched = Set.copyOf(instances);
            repeater.ask();
        }
    }

    /// Sets the instances that are exempt from the rate limit: while they are displayed, they are
    /// read at every poll.
    public void favour(Set<InstanceKey> instances) {
        favoured = Set.copyOf(instances);
    }

    /// Sets the listener that receives the result of each single instance state request. It is
    /// called before the map of all known states is published.
    public void onReading(Consumer<Reading> listener) {
        readingListener = listener;
    }

    void poll() {
        var outdated = time.instant().minus(PER_INSTANCE.multipliedBy(watched.size()));
        var due =
                watched.stream()
                        .filter(instance ->
                                favoured.contains(instance) || !isReadSince(instance, outdated))
                        .toList();
        due.stream()
                .filter(instance -> watched.contains(instance)) // it may have scrolled away
                .gather(Gatherers.mapConcurrent(AT_ONCE, this::read))
                .gather(Gatherers.windowFixed(BATCH))
                .forEach(this::publish);
    }

    private void publish(List<Reading> fresh) {
        fresh.forEach(readingListener);
        fresh.forEach(reading -> readings.putLast(reading.instance(), reading));
        while (readings.size() > MOST_KEPT) {
            readings.pollFirstEntry();
        }
        var states = new HashMap<InstanceKey, InstanceState>();
        readings.forEach((key, reading) -> reading.state().ifPresent(it -> states.put(key, it)));
        subscriber.accept(states);
    }

    private boolean isReadSince(InstanceKey instance, Instant moment) {
        var reading = readings.get(instance);
        return reading != null && reading.time().isAfter(moment);
    }

    private Reading read(InstanceKey instance) {
        return new Reading(instance, reader.apply(instance), time.instant());
    }

    @Override
    public void close() {
        repeater.close();
    }
}
