package dev.pileus.model.cluster.live;

import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Runs an [ApiObserver] and stores its value. Does nothing while a part that it needs is pending,
/// or if the source is not the REST client.
record ObserverRun(
        ApiObserver observer, ClusterSource source, ClusterImageHolder holder, Duration timeout)
        implements Runnable {
    static List<ObserverRun> all(
            ClusterSource source, ClusterImageHolder holder, Duration timeout) {
        return ApiObservers.ALL.stream()
                .map(observer -> new ObserverRun(observer, source, holder, timeout))
                .toList();
    }

    @Override
    public void run() {
        var image = holder.image();
        if (source instanceof ClientSource client
                && image.isRead()
                && !image.pending().contains(Part.MEMBERS)
                && Collections.disjoint(image.pending(), observer.needs())) {
            try {
                var value = observer.observe(client.withoutFailover(timeout), image, holder.time());
                holder.change(draft -> draft.observe(value));
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
