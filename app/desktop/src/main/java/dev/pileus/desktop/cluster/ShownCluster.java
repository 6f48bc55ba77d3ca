package dev.pileus.desktop.cluster;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.join.ExpectedMembers;
import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// Holds the cluster state that the window shows. If updates arrive faster than the FX thread
/// applies them, only the newest is shown.
public final class ShownCluster {
    private final ReadOnlyObjectWrapper<ClusterImage> image =
            new ReadOnlyObjectWrapper<>(ClusterImage.nothing());
    private final AtomicReference<@Nullable ClusterImage> next = new AtomicReference<>();
    private final ReadOnlyObjectWrapper<Set<InstanceKey>> failed =
            new ReadOnlyObjectWrapper<>(Set.of());
    private final BooleanProperty outageShown = new SimpleBooleanProperty();
    private final ShownHosts hosts = new ShownHosts(image.getReadOnlyProperty());
    private final InstanceStates states =
            new InstanceStates(image.getReadOnlyProperty(), hosts::want);
    private Supplier<List<ExpectedMember>> joining = List::of;

    /// Returns the current cluster state, which changes only on the FX thread;
    /// [ClusterImage#nothing()] until the first update arrives.
    public ReadOnlyObjectProperty<ClusterImage> image() {
        return image.getReadOnlyProperty();
    }

    /// Returns the instances that a plan has found down although they should run. An instance
    /// leaves the set once it is seen to start, or is gone.
    public ReadOnlyObjectProperty<Set<InstanceKey>> failed() {
        return failed.getReadOnlyProperty();
    }

    public void addFailed(List<InstanceKey> instances) {
        failed.set(
                Stream.concat(failed.get().stream(), instances.stream())
                        .collect(Collectors.toSet()));
    }

    /// Returns the servers that are expected to join, with those that this window is joining.
    public ExpectedMembers expected() {
        return new ExpectedMembers(image.get(), joining.get());
    }

    /// Sets the source of the servers that this window is joining, until the connection ends.
    public void readJoinsFrom(Supplier<List<ExpectedMember>> source, Lifetime connection) {
        joining = source;
        connection.atEnd(() -> joining = List::of);
    }

    /// Returns whether the view on the screen explains an outage, which then needs no notice.
    public BooleanProperty outageShown() {
        return outageShown;
    }

    public InstanceStates states() {
        return states;
    }

    public ShownHosts hosts() {
        return hosts;
    }

    /// Runs a task after the first frame that shows the members, or why they cannot be read, unless
    /// `connection` has ended by then. FX thread only.
    public void afterFirstMap(Runnable task, Lifetime connection) {
        var waiting = connection.child();
        waiting.follow(
                image,
                now -> {
                    if (!(now.link() instanceof Link.Connecting)) {
                        waiting.close();
                        FxThread.afterFrame(() -> {
                            if (!connection.hasEnded()) {
                                task.run();
                            }
                        });
                    }
                });
    }

    /// Publishes a new cluster state to the window; may be called from any thread.
    public void show(ClusterImage newest) {
        if (next.getAndSet(newest) == null) {
            FxThread.later(this::showNewest);
        }
    }

    /// Publishes a state unless its connection has ended, so that none arrives after [#clear].
    public synchronized void show(ClusterImage newest, Lifetime connection) {
        if (!connection.hasEnded()) {
            show(newest);
        }
    }

    /// Resets the cluster state to empty at once, so that the features of the next cluster do not
    /// start with it. FX thread only.
    public void clear() {
        synchronized (this) {
            next.set(null);
        }
        failed.set(Set.of());
        image.set(ClusterImage.nothing());
    }

    private void showNewest() {
        var newest = next.getAndSet(null);
        if (newest != null) {
            var still = new HashSet<>(failed.get());
            still.removeIf(key -> isDown(key, image.get()) && !isDown(key, newest));
            image.set(newest);
            failed.set(still);
        }
    }

    private static boolean isDown(InstanceKey key, ClusterImage state) {
        return state.instance(key).filter(instance -> !instance.isUp()).isPresent();
    }
}
