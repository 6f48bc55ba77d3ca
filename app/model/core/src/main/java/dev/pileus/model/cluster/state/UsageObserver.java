package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberState;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.MeasuredUsage.Sample;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the [MeasuredUsage]. Each instance costs a request, so it measures only on members that
/// use more memory or local storage than another one has free.
public final class UsageObserver implements ApiObserver {
    private static final Logger LOG = LoggerFactory.getLogger(UsageObserver.class);
    private static final int AT_ONCE = 4;

    /// The most instances that are measured within [#AGE].
    private static final int MOST = 200;

    private static final Duration AGE = Duration.ofMinutes(1);

    @Override
    public Set<Part> needs() {
        return Set.of(Part.INSTANCES, Part.POOLS);
    }

    @Override
    public MeasuredUsage observe(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException {
        var now = time.instant();
        var crowded = crowded(image);
        var samples = new ConcurrentHashMap<InstanceKey, Sample>();
        var due = new ArrayList<Instance>();
        int recent = 0;
        for (var instance : image.instances()) {
            if (crowded.contains(instance.location())) {
                var sample = MeasuredUsage.of(image, instance);
                samples.put(InstanceKey.of(instance), sample);
                if (sample.at().plus(AGE).isBefore(now)
                        || (instance.isUp()
                                && sample.memory() == 0
                                && instance.lastUsedAt().isAfter(sample.at()))) {
                    due.add(instance);
                } else {
                    recent++;
                }
            }
        }
        due.sort(Comparator.comparing(one -> MeasuredUsage.of(image, one).at()));
        Set<String> hung = ConcurrentHashMap.newKeySet();
        ParallelReads.forEach(
                due.stream().limit(Math.max(0, MOST - recent)).toList(),
                AT_ONCE,
                one -> samples.put(InstanceKey.of(one), measure(api, one, now, hung)));
        return new MeasuredUsage(samples);
    }

    private static Sample measure(ServerApi api, Instance instance, Instant now, Set<String> hung) {
        try {
            if (!hung.contains(instance.location())) {
                var state = api.instances().state(instance.project(), instance.name());
                long root =
                        state.disk().entrySet().stream()
                                .filter(disk ->
                                        "/"
                                                .equals(
                                                        instance.expandedDevices()
                                                                .getOrDefault(
                                                                        disk.getKey(), Map.of())
                                                                .get("path")))
                                .mapToLong(disk -> disk.getValue().usage())
                                .sum();
                return new Sample(now, Math.max(0, state.memory().usage()), Math.max(0, root));
            }
        } catch (ClientException | IllegalArgumentException failed) {
            LOG.debug("Cannot measure {}: {}", instance.name(), failed.getMessage());
            if (failed instanceof ClientException unanswered && unanswered.isOutcomeUnknown()) {
                hung.add(instance.location());
            }
        }
        return new Sample(now, 0, 0);
    }

    private static Set<String> crowded(ClusterImage image) {
        var names =
                new HashSet<>(
                        crowded(
                                image,
                                load ->
                                        new MemberState.Usage(
                                                load.memoryUsed(), load.memoryTotal())));
        for (var pool : image.definitions().pools()) {
            if (!image.capabilities().storage().isShared(pool)) {
                names.addAll(
                        crowded(
                                image,
                                load ->
                                        load.pools()
                                                .getOrDefault(
                                                        pool.name(), new MemberState.Usage(0, 0))));
            }
        }
        return names;
    }

    /// Returns the members that use more of a resource than the fullest member has left.
    private static Set<String> crowded(
            ClusterImage image, Function<MemberLoad, MemberState.Usage> resource) {
        var usages = new HashMap<String, MemberState.Usage>();
        for (var member : image.members()) {
            member.load()
                    .map(resource)
                    .filter(one -> one.total() > 0 && member.answers())
                    .ifPresent(one -> usages.put(member.name(), one));
        }
        if (usages.size() < 2) {
            return Set.of();
        }
        long least =
                usages.values().stream()
                        .mapToLong(one -> one.total() - one.used())
                        .min()
                        .orElseThrow();
        usages.values().removeIf(one -> one.used() <= least);
        return usages.keySet();
    }
}
