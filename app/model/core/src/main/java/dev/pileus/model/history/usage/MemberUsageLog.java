package dev.pileus.model.history.usage;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The load averages and memory use of the members in the last 15 minutes. Not thread-safe.
public final class MemberUsageLog {
    private static final Duration STEP = Duration.ofSeconds(10);
    private static final int KEPT = 90;

    private final Map<String, Deque<UsageSample>> members = new HashMap<>();
    private Instant last = Instant.MIN;

    /// Takes a sample of each member, at most every ten seconds. A member that does not answer gets
    /// a gap.
    public void add(ClusterImage image, Instant now) {
        if (now.isBefore(last)) { // the clock was set back
            members.clear();
        } else if (now.isBefore(last.plus(STEP))) {
            return;
        }
        last = now;
        for (var member : image.members()) {
            var samples = members.computeIfAbsent(member.name(), _ -> new ArrayDeque<>());
            samples.addLast(
                    new UsageSample(
                            now,
                            image.link() instanceof Link.Connected ? values(member) : Map.of()));
            if (samples.size() > KEPT) {
                samples.removeFirst();
            }
        }
    }

    /// Returns a member's samples, oldest first.
    public List<UsageSample> samples(String member) {
        return List.copyOf(members.getOrDefault(member, new ArrayDeque<>()));
    }

    private static Map<Figure, Double> values(MemberImage member) {
        var values = new HashMap<Figure, Double>();
        member.load()
                .filter(_ -> member.answers())
                .ifPresent(load -> {
                    load.load().ifPresent(average -> values.put(Figure.CPU, average));
                    if (load.memoryTotal() > 0) {
                        values.put(Figure.MEMORY, (double) load.memoryUsed());
                    }
                });
        return values;
    }
}
