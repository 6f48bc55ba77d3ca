package dev.pileus.model.health.stops;

import dev.pileus.api.Event;
import dev.pileus.api.Operation;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.health.stops.UnaskedStops.Stop;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for instances that stop without a request: their event `instance-shutdown` names no
/// requestor. Adds the [UnaskedStops] to the live image, and saves them. Thread-safe.
public final class UnaskedStopWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UnaskedStopWatch.class);

    /// The time that a server gets to restart an instance, or to mark it for a later start.
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofHours(1);

    private static final Set<OperationKind> STOPPING =
            Set.of(OperationKind.STOPPING, OperationKind.RESTARTING, OperationKind.MIGRATING);

    private final LiveCluster cluster;
    private final ServerApi api;
    private final Supplier<UnaskedStopFile> locator;
    private final InstantSource time;
    private final Queue<Heard> unsettled = new ConcurrentLinkedQueue<>();
    private final Repeater settling =
            new Repeater(
                    "unasked-stops", () -> unsettled.isEmpty() ? IDLE : POLL, POLL, this::settle);
    private final Subscription events;

    /// Confined to the thread of [#settling].
    private final Map<InstanceKey, Stop> stops = new LinkedHashMap<>();

    private record Heard(InstanceKey instance, Instant at, Instant received) {}

    /// Starts the watch, and returns at once.
    ///
    /// @param locator may block
    public UnaskedStopWatch(
            LiveCluster cluster,
            ServerApi api,
            Supplier<UnaskedStopFile> locator,
            InstantSource time) {
        this.cluster = cluster;
        this.api = api;
        this.locator = locator;
        this.time = time;
        events = cluster.onEvent(this::hear);
        settling.start(SETTLING); // lets the first map come before the file
    }

    private void hear(Event event) {
        var project = event.project().isEmpty() ? InstanceKey.DEFAULT_PROJECT : event.project();
        event.lifecycle()
                .filter(lifecycle -> lifecycle.action().equals("instance-shutdown"))
                .filter(lifecycle -> lifecycle.requestor() == null)
                .flatMap(lifecycle -> InstanceKey.ofUrl(lifecycle.source(), project))
                .filter(instance -> !isBeingStopped(instance, cluster.image().operations()))
                .ifPresent(instance -> {
                    unsettled.add(new Heard(instance, event.timestamp(), time.instant()));
                    settling.ask();
                });
    }

    /// Returns whether a client's request is stopping the instance. LXD and early Incus name no
    /// requestor for the shutdown of a virtual machine. Compares only the name, since an
    /// operation's URL may lack the project.
    static boolean isBeingStopped(InstanceKey instance, List<Operation> operations) {
        return operations.stream()
                .filter(operation -> STOPPING.stream().anyMatch(kind -> kind.isRunning(operation)))
                .anyMatch(operation -> concerns(operation, instance));
    }

    /// Counts an operation that names no instance, as that of `stop --all` may.
    private static boolean concerns(Operation operation, InstanceKey instance) {
        var named =
                operation.entityUrls().stream()
                        .flatMap(url -> InstanceKey.ofUrl(url).stream())
                        .map(InstanceKey::name)
                        .toList();
        return named.isEmpty() || named.contains(instance.name());
    }

    private void settle() {
        var file = locator.get();
        var saved = file.read();
        saved.forEach(stop ->
                stops.merge(
                        stop.instance(),
                        stop,
                        BinaryOperator.maxBy(Comparator.comparing(Stop::at))));
        var due = time.instant().minus(SETTLING);
        while (!unsettled.isEmpty() && !unsettled.element().received().isAfter(due)) {
            confirm(unsettled.remove()).ifPresent(stop -> stops.put(stop.instance(), stop));
        }
        stops.values().removeIf(stop -> stop.hasLapsed(time.instant()));
        var all = List.copyOf(stops.values());
        cluster.observe(new UnaskedStops(all, true));
        try {
            if (!Set.copyOf(all).equals(Set.copyOf(saved))) {
                file.write(all);
            }
        } catch (IOException unsaved) {
            LOG.warn(
                    "Cannot save which instances have stopped by themselves: {}",
                    unsaved.toString());
        }
    }

    /// Reads the instance afresh, since no event tells that the server has marked it.
    private Optional<Stop> confirm(Heard heard) {
        var key = heard.instance();
        var image = cluster.image();
        if (image.instance(key)
                .filter(known -> InstanceReach.isUnknown(known, image))
                .isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(api.instances().get(key.project(), key.name()).value())
                    .filter(UnaskedStops::isLeftStopped)
                    .filter(instance -> !instance.lastUsedAt().isAfter(heard.at()))
                    .map(instance -> new Stop(key, heard.at(), instance.lastUsedAt()));
        } catch (ClientException unread) {
            LOG.debug("Cannot read {} after its stop: {}", key, unread.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        events.close();
        settling.close();
    }
}
