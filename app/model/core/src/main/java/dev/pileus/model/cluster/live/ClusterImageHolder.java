package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.Subscription;
import java.time.InstantSource;
import java.util.function.Consumer;

/// Holds the newest [ClusterImage], the console's snapshot of the cluster's state. Serialises
/// changes from all threads and publishes them in that order.
public final class ClusterImageHolder implements AutoCloseable {
    private final InstantSource time;
    private final Publisher publisher = new Publisher(ClusterImage.nothing());
    private volatile ClusterImage image = ClusterImage.nothing();
    private boolean closed;

    ClusterImageHolder(InstantSource time) {
        this.time = time;
    }

    ClusterImage image() {
        return image;
    }

    InstantSource time() {
        return time;
    }

    Subscription subscribe(Consumer<ClusterUpdate> subscriber) {
        return publisher.subscribe(subscriber);
    }

    /// Applies a change and publishes the new cluster state. Ignores changes after closing, since a
    /// read may still have been in progress.
    synchronized void change(Consumer<ClusterImageDraft> change) {
        if (closed) {
            return;
        }
        var draft = new ClusterImageDraft(image);
        draft.takenAt(time.instant());
        change.accept(draft);
        image = draft.image();
        publisher.publish(image);
    }

    @Override
    public synchronized void close() {
        closed = true;
        publisher.close();
    }
}
