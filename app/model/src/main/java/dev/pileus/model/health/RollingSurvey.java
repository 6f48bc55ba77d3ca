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

/// Keeps a survey current for an open window, in small rounds: it asks a member again when its
/// state has changed, and otherwise rarely. Not thread-safe.
final class RollingSurvey {
    /// The most members, and the most instances, that one round asks.
    static final int PER_ROUND = 100;

    /// How long an answer is kept.
    static final Duration AGE = Duration.ofMinutes(5);

    /// How long a failure is kept.
    static final Duration RETRY = Duration.ofSeconds(30);

    private final Source source;
    private final Map<String, MemberFacts> members = new HashMap<>();
    private final Map<String, Asked> askedMembers = new HashMap<>();
    private final Map<InstanceKey, Integer> backups = new HashMap<>();
    private final Map<InstanceKey, Instant> backupsDue = new HashMap<>();

    RollingSurvey(Source source) {
        this.source = source;
    }

    /// Sends the requests; see [Surveyor].
    interface Source {
        Map<String, MemberFacts> members(ClusterImage image, Collection<String> names)
                throws InterruptedException;

        Map<InstanceKey, Integer> backups(ClusterImage image, List<Instance> instances)
                throws InterruptedException;
    }

    /// @param state what the member's facts may depend on
    private record Asked(List<Object> state, Instant due) {}

    /// Makes everything due; the answers stay until new ones arrive.
    void outdate() {
        askedMembers.clear();
        backupsDue.clear();
    }

    /// Asks what is due. Blocks.
    ///
    /// @return whether more is due already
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
        // one query answers for all, and a server that refuses it logs a warning each time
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
