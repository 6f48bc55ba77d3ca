package dev.pileus.model.cluster.live;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImageDraft;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble.TroubleException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Refreshes the instances. Fetches those named by events individually, and lists all if none or
/// too many are named or the last list is outdated. Reads run one at a time, so an older list never
/// overwrites a newer instance.
final class InstanceReader {
    private static final int SINGLY = 8;

    /// Multiplied by the number of instances, gives the minimum interval between two full instance
    /// listings: 20,000 instances, some 70 MB, are listed once a minute.
    private static final Duration PER_INSTANCE = Duration.ofMillis(3);

    private final ClusterSource source;
    private final ClusterImageHolder holder;
    private final Duration listAge;
    private Set<InstanceKey> named = new LinkedHashSet<>();
    private boolean all = true;
    private Instant listed = Instant.MIN;
    private Instant lastRead = Instant.MIN;

    InstanceReader(ClusterSource source, ClusterImageHolder holder, Duration listAge) {
        this.source = source;
        this.holder = holder;
        this.listAge = listAge;
    }

    /// Returns the delay from the last read until the next periodic listing of all instances is
    /// due.
    synchronized Duration untilNextList() {
        return Duration.between(lastRead, listed.plus(listInterval()));
    }

    private Duration listInterval() {
        var bySize = PER_INSTANCE.multipliedBy(holder.image().instances().size());
        return bySize.compareTo(listAge) > 0 ? bySize : listAge;
    }

    synchronized void name(InstanceKey instance) {
        named.add(instance);
    }

    synchronized void nameAll() {
        all = true;
    }

    /// Reads the instances that events have named since the last read, or all instances, and
    /// returns the change to apply to the cached state.
    Consumer<ClusterImageDraft> read() {
        var now = holder.time().instant();
        var names = take(now);
        if (names.isEmpty()) {
            return list();
        }
        try {
            return singly(names);
        } catch (TroubleException ofOneMember) {
            // Falls back to the full list: an instance on a dead member cannot be read
            // individually, but is listed.
            return list();
        }
    }

    private synchronized Set<InstanceKey> take(Instant now) {
        lastRead = now;
        var names = named;
        named = new LinkedHashSet<>();
        var old = !now.isBefore(listed.plus(listInterval()));
        if (all || old || names.size() > SINGLY) {
            all = false;
            listed = now;
            return Set.of();
        }
        return names;
    }

    private Consumer<ClusterImageDraft> list() {
        try {
            var known = holder.image();
            var instances =
                    source.instances(read ->
                            known.instance(InstanceKey.of(read)).filter(read::equals).orElse(read));
            return draft -> draft.instances(instances);
        } catch (TroubleException failed) {
            nameAll();
            throw failed;
        }
    }

    private Consumer<ClusterImageDraft> singly(Set<InstanceKey> names) {
        var read = new HashMap<InstanceKey, Optional<Instance>>();
        names.forEach(name -> read.put(name, source.instance(name)));
        return draft -> draft.instances(merge(draft.instances(), read));
    }

    private static List<Instance> merge(
            List<Instance> known, Map<InstanceKey, Optional<Instance>> read) {
        var news = new HashMap<>(read);
        var merged = new ArrayList<Instance>(known.size() + news.size());
        for (var instance : known) {
            var now = news.remove(InstanceKey.of(instance));
            if (now == null) {
                merged.add(instance);
            } else {
                now.ifPresent(merged::add);
            }
        }
        news.values().forEach(now -> now.ifPresent(merged::add));
        return merged;
    }
}
