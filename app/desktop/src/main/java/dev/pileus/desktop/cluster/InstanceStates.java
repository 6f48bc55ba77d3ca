package dev.pileus.desktop.cluster;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.UsageLog;
import dev.pileus.model.cluster.live.LiveCluster;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/// Adds polled addresses and resource usage to the visible instances. Confined to the FX thread.
public final class InstanceStates {
    /// Maximum number of instances polled per view.
    public static final int MOST_WATCHED = 100;

    private final ObservableValue<ClusterImage> source;
    private final Consumer<Set<String>> membersInSight;
    private final ReadOnlyObjectWrapper<ClusterImage> image;
    private final List<Supplier<Stream<Subject>>> views = new ArrayList<>();
    private Map<InstanceKey, InstanceState> states = Map.of();
    private Consumer<Set<InstanceKey>> watch = _ -> {};
    private Consumer<Set<InstanceKey>> favour = _ -> {};
    private UsageLog usage = new UsageLog(InstantSource.fixed(Instant.EPOCH));

    /// Creates a view of the cluster state that includes the polled instance states.
    ///
    /// @param membersInSight receives the names of the visible members whenever they may have
    ///   changed
    InstanceStates(ObservableValue<ClusterImage> source, Consumer<Set<String>> membersInSight) {
        this.source = source;
        this.membersInSight = membersInSight;
        image = new ReadOnlyObjectWrapper<>(source.getValue());
        source.subscribe((before, now) -> {
            boolean reusable = !states.isEmpty() && before.instances().equals(now.instances());
            image.set(reusable ? now.withInstances(image.get().instances()) : withStates(now));
            update();
        });
    }

    /// Returns the cluster state, with [Instance#state] filled in for the polled instances. These
    /// change every few seconds.
    public ObservableValue<ClusterImage> image() {
        return image.getReadOnlyProperty();
    }

    /// Polls the states of the visible instances until the connection ends.
    public void readFrom(LiveCluster cluster, InstantSource time, Lifetime connection) {
        var polling =
                cluster.watchStates(read ->
                        FxThread.later(() -> {
                            if (!connection.hasEnded()) {
                                show(read);
                            }
                        }));
        usage = new UsageLog(time);
        polling.onReading(usage::add);
        watch = polling::watch;
        favour = polling::favour;
        connection.atEnd(() -> {
            polling.close();
            watch = _ -> {};
            favour = _ -> {};
            states = Map.of();
        });
    }

    /// Returns the resource usage measured for the visible instances. It is up to date whenever
    /// [#image()] changes.
    public UsageLog usage() {
        return usage;
    }

    /// Polls an instance's state every few seconds until `owner` ends, however many other instances
    /// are visible.
    public void favour(InstanceKey instance, Lifetime owner) {
        favour.accept(Set.of(instance));
        owner.atEnd(() -> favour.accept(Set.of()));
    }

    /// Registers a view whose visible instances and members are polled, until `owner` ends.
    ///
    /// @param inSight returns the view's visible entities, the most important first
    public void watch(Supplier<Stream<Subject>> inSight, Lifetime owner) {
        views.add(inSight);
        owner.atEnd(() -> views.remove(inSight));
    }

    /// Recomputes which instances and members are polled from the entities visible in the
    /// registered views.
    public void update() {
        var inSight = views.stream().flatMap(view -> view.get().limit(MOST_WATCHED)).toList();
        membersInSight.accept(
                inSight.stream()
                        .filter(Entity.Member.class::isInstance)
                        .map(Subject::name)
                        .collect(Collectors.toSet()));
        watch.accept(
                inSight.stream()
                        .filter(Entity.Instance.class::isInstance)
                        .map(entity -> new InstanceKey(entity.project(), entity.name()))
                        .filter(key ->
                                source.getValue().instance(key).filter(Instance::isUp).isPresent())
                        .collect(Collectors.toSet()));
    }

    private void show(Map<InstanceKey, InstanceState> read) {
        if (!read.equals(states)) {
            // Copies the states into a HashMap: misses are slow in an immutable map, and 20,000
            // instances are looked up.
            states = new HashMap<>(read);
            image.set(withStates(source.getValue()));
        }
    }

    private ClusterImage withStates(ClusterImage plain) {
        return states.isEmpty()
                ? plain
                : plain.withInstances(plain.instances().stream().map(this::withState).toList());
    }

    private Instance withState(Instance instance) {
        var state = states.get(InstanceKey.of(instance));
        return state != null && instance.isUp() ? instance.withState(state) : instance;
    }
}
