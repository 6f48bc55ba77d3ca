package dev.pileus.model.health;

import dev.pileus.api.Instance;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Keeps the health checks' member details and backup counts current, in rounds of limited size. A
/// member is queried again when its state has changed, and otherwise rarely. Not thread-safe.
final class IncrementalSurvey {
    /// The maximum number of members, and of instances, that one round of the survey queries.
    static final int PER_ROUND = 100;

    /// How long a successful answer is kept before the member or instance is queried again.
    static final Duration AGE = Duration.ofMinutes(5);

    /// How long after a failed query the member or instance is queried again.
    static final Duration RETRY = Duration.ofSeconds(30);

    private final Source source;
    private final Map<String, MemberFacts> members = new HashMap<>();
    private final Map<String, Asked> askedMembers = new HashMap<>();
    private final Map<InstanceKey, Integer> backups = new HashMap<>();
    private final Map<InstanceKey, Instant> backupsDue = new HashMap<>();

    IncrementalSurvey(Source source) {
        this.source = source;
    }

    /// Reads the members' details and the instances' backup counts from the server; see [Surveyor].
    interface Source {
        Map<String, MemberFacts> members(ClusterImage image, Collection<String> names)
                throws InterruptedException;

        Map<InstanceKey, Integer> backups(ClusterImage image, List<Instance> instances)
                throws InterruptedException;
    }

    /// The state in which a member was last queried, and the time when its next query is due.
    ///
    /// @param state the values that the member's answers may depend on; a change makes the query
    ///   due at once
    private record Asked(List<Object> state, Instant due) {}

    /// Marks all members and instances as due for a new query; the old answers stay until new ones
    /// arrive.
    void outdate() {
        askedMembers.clear();
        backupsDue.clear();
    }

    /// Reads one batch of the member details and instance backup counts that are missing or
    /// outdated. Blocks.
    ///
    /// @return whether more are waiting to be read
    boolean round(ClusterImage image, Instant now) throws InterruptedException {
        boolean moreMembers = askMembers(image, now);
        return askBackups(image, now) || moreMembers;
    }

    HealthSurvey survey() {
        return new HealthSurvey(members, backups);
    }

    private boolean askMembers(ClusterImage image, Instant now) throws InterruptedException {
        var names = HealthSurvey.subjects(image);
        var present = Set.copyOf(names);
        members.keySet().retainAll(present);
        askedMembers.keySet().retainAll(present);
        var shared = sharedState(image);
        var due =
                names.stream()
                        .filter(name -> {
                            var asked = askedMembers.get(name);
                            return asked == null
                                    || !now.isBefore(asked.due())
                                    || !asked.state().equals(state(image, name, shared));
                        })
                        .sorted(Comparator.comparing(members::containsKey))
                        .toList();
        var round = due.subList(0, Math.min(PER_ROUND, due.size()));
        if (!round.isEmpty()) {
            var answers = source.members(image, round);
            round.forEach(members::remove);
            members.putAll(answers);
            for (var name : round) {
                boolean told = answers.getOrDefault(name, MemberFacts.NONE).version().isPresent();
                askedMembers.put(
                        name, new Asked(state(image, name, shared), now.plus(told ? AGE : RETRY)));
            }
        }
        return due.size() > round.size();
    }

    private static List<Object> sharedState(ClusterImage image) {
        return List.of(
                image.server().environment().serverVersion(),
                image.definitions().pools().stream()
                        .map(pool -> pool.name() + " " + pool.status())
                        .toList(),
                image.instances().stream().anyMatch(Instance::isVirtualMachine));
    }

    private static List<Object> state(ClusterImage image, String name, List<Object> shared) {
        return image.member(name)
                .map(one ->
                        List.<Object>of(shared, one.condition(), one.reachability().hasFailed()))
                .orElse(shared);
    }

    private boolean askBackups(ClusterImage image, Instant now) throws InterruptedException {
        backups.keySet().removeIf(key -> image.instance(key).isEmpty());
        backupsDue.keySet().removeIf(key -> image.instance(key).isEmpty());
        var due =
                image.instances().stream()
                        .filter(one ->
                                !now.isBefore(
                                        backupsDue.getOrDefault(InstanceKey.of(one), Instant.MIN)))
                        .toList();
        // Does not split very many instances into batches, since one database query counts all
        // their backups. Repeating that query would also make a server that refuses it log a
        // warning each time.
        boolean atOnce = due.size() > Surveyor.MOST_INSTANCES;
        var round = atOnce ? due : due.subList(0, Math.min(PER_ROUND, due.size()));
        if (!round.isEmpty()) {
            var answers = source.backups(image, round);
            round.stream()
                    .map(InstanceKey::of)
                    .forEach(key -> {
                        backups.remove(key);
                        backupsDue.put(
                                key, now.plus(atOnce || answers.containsKey(key) ? AGE : RETRY));
                    });
            backups.putAll(answers);
        }
        return due.size() > round.size();
    }
}
