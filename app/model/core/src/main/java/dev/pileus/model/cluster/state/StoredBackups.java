package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The backups that a server stores of its instances, where they keep an instance from moving.
/// Health and the plans read the same counts.
///
/// @param counts lacks the instances whose backups could not be read
/// @param due when each instance is asked again
public record StoredBackups(Map<InstanceKey, Integer> counts, Map<InstanceKey, Instant> due) {
    /// The most instances that are asked with one request each; for more, the database is queried.
    public static final int MOST_INSTANCES = 500;

    private static final Logger LOG = LoggerFactory.getLogger(StoredBackups.class);
    private static final int AT_ONCE = 8;
    private static final String QUERY =
            """
            SELECT projects.name || '/' || instances.name FROM instances_backups
            JOIN instances ON instances.id = instances_backups.instance_id
            JOIN projects ON projects.id = instances.project_id\
            """;

    public StoredBackups {
        counts = Map.copyOf(counts);
        due = Map.copyOf(due);
    }

    public static StoredBackups of(ClusterImage image) {
        return image.observations()
                .get(StoredBackups.class)
                .orElse(new StoredBackups(Map.of(), Map.of()));
    }

    public boolean pin(Instance instance) {
        return counts.getOrDefault(InstanceKey.of(instance), 0) > 0;
    }

    private static boolean matter(ClusterImage image) {
        return image.members().size() > 1 && image.capabilities().instances().backupsPreventMoves();
    }

    /// Counts the backups of instances; blocks. Not every server allows the query for many.
    public static Map<InstanceKey, Integer> count(
            ServerApi api, ClusterImage image, List<Instance> instances)
            throws InterruptedException {
        if (!matter(image)) {
            return Map.of();
        }
        if (instances.size() > MOST_INSTANCES) {
            return inDatabase(api, instances);
        }
        var counts = new ConcurrentHashMap<InstanceKey, Integer>();
        Set<String> hung = ConcurrentHashMap.newKeySet();
        image.members().stream()
                .filter(member -> member.reachability().hasFailed())
                .forEach(member -> hung.add(member.name()));
        ParallelReads.forEach(instances, AT_ONCE, instance -> ask(api, instance, hung, counts));
        return counts;
    }

    private static void ask(
            ServerApi api, Instance instance, Set<String> hung, Map<InstanceKey, Integer> counts) {
        try {
            if (!hung.contains(instance.location())) {
                var backups = api.instances().listBackups(instance.project(), instance.name());
                counts.put(InstanceKey.of(instance), backups.size());
            }
        } catch (ClientException | IllegalArgumentException failed) {
            LOG.debug("Cannot list the backups of {}: {}", instance.name(), failed.getMessage());
            if (failed instanceof ClientException unanswered && unanswered.isOutcomeUnknown()) {
                hung.add(instance.location());
            }
        }
    }

    private static Map<InstanceKey, Integer> inDatabase(ServerApi api, List<Instance> instances) {
        var counts = new HashMap<InstanceKey, Integer>();
        try {
            var rows = api.internal().select("global", QUERY);
            instances.forEach(instance -> counts.put(InstanceKey.of(instance), 0));
            rows.stream()
                    .map(row -> row.split("/", 2))
                    .filter(row -> row.length == 2)
                    .forEach(row -> counts.merge(new InstanceKey(row[0], row[1]), 1, Integer::sum));
        } catch (ClientException refused) {
            LOG.debug("Cannot query the stored backups: {}", refused.getMessage());
        }
        return counts;
    }

    /// Asks rarely, but at once after an operation on an instance's backups.
    public static final class Observer implements ApiObserver {
        private static final Duration AGE = Duration.ofMinutes(5);

        /// Applies after a failure, and to backups, which may expire unannounced.
        private static final Duration SHORT_AGE = Duration.ofSeconds(30);

        @Override
        public Set<Part> needs() {
            return Set.of(Part.INSTANCES);
        }

        @Override
        public StoredBackups observe(ServerApi api, ClusterImage image, InstantSource time)
                throws InterruptedException {
            var now = time.instant();
            var last = of(image);
            var counts = new HashMap<>(last.counts);
            var due = new HashMap<>(last.due);
            var changed = namedByOperations(image);
            due.values().removeIf(at -> !now.isBefore(at));
            due.keySet()
                    .removeIf(key -> changed.contains(key.name()) || image.instance(key).isEmpty());
            counts.keySet().retainAll(due.keySet());
            var asked =
                    image.instances().stream()
                            .filter(instance ->
                                    matter(image) && !due.containsKey(InstanceKey.of(instance)))
                            .toList();
            counts.putAll(count(api, image, asked));
            boolean queried = asked.size() > MOST_INSTANCES;
            if (queried) {
                counts.putAll(count(api, image, evacuated(asked)));
            }
            for (var instance : asked) {
                // A server logs a warning for each query that it refuses.
                var count = counts.get(InstanceKey.of(instance));
                boolean lasts = count == null ? queried : count == 0;
                due.put(InstanceKey.of(instance), now.plus(lasts ? AGE : SHORT_AGE));
            }
            return new StoredBackups(counts, due);
        }

        /// Returns the instances that a restore must move, in case the query was refused.
        private static List<Instance> evacuated(List<Instance> instances) {
            return instances.stream()
                    .filter(instance -> !Origins.of(instance).isEmpty())
                    .limit(MOST_INSTANCES)
                    .toList();
        }

        /// Returns names without projects, which an operation's URLs may lack.
        private static List<String> namedByOperations(ClusterImage image) {
            return image.operations().stream()
                    .filter(operation -> operation.description().matches("(?i).*back(ing )?up.*"))
                    .flatMap(operation -> operation.entityUrls().stream())
                    .flatMap(url -> InstanceKey.ofUrl(url.replaceFirst("/backups/.*", "")).stream())
                    .map(InstanceKey::name)
                    .toList();
        }
    }
}
