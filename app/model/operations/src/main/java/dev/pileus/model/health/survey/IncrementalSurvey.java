package dev.pileus.model.health.survey;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.compare.MemberTraits;
import dev.pileus.model.compare.NetworkTraits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Keeps the health checks' member details current, in rounds of limited size. A member is queried
/// again when its state has changed, and otherwise rarely. Not thread-safe.
public final class IncrementalSurvey {
    /// The maximum number of members that one round of the survey queries.
    static final int PER_ROUND = 100;

    /// How long a successful answer is kept before the member is queried again.
    static final Duration AGE = Duration.ofMinutes(5);

    /// How long after a failed query, or an interface that was not up, the member is queried again.
    static final Duration RETRY = Duration.ofSeconds(30);

    private final Source source;
    private final Map<String, MemberFacts> members = new HashMap<>();
    private final Map<String, Asked> askedMembers = new HashMap<>();

    public IncrementalSurvey(Source source) {
        this.source = source;
    }

    /// Reads the members' details from the server; see [Surveyor].
    interface Source {
        Map<String, MemberFacts> members(ClusterImage image, Collection<String> names)
                throws InterruptedException;
    }

    /// The state in which a member was last queried, and the time when its next query is due.
    ///
    /// @param state the values that the member's answers may depend on; a change makes the query
    ///   due at once
    private record Asked(List<Object> state, Instant due) {}

    /// Marks all members as due for a new query; the old answers stay until new ones arrive.
    public void outdate() {
        askedMembers.clear();
    }

    /// Reads one batch of the member details that are missing or outdated. Blocks.
    ///
    /// @return whether more are waiting to be read
    public boolean round(ClusterImage image, Instant now) throws InterruptedException {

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
                var facts = answers.getOrDefault(name, MemberFacts.NONE);
                boolean told =
                        facts.version().isPresent()
                                && (image.isRestricted()
                                        || facts.traits()
                                                .filter(MemberTraits::isUnsettled)
                                                .isEmpty());
                askedMembers.put(
                        name, new Asked(state(image, name, shared), now.plus(told ? AGE : RETRY)));
            }
        }
        return due.size() > round.size();
    }

    public HealthSurvey survey() {
        return new HealthSurvey(members, Map.of());
    }

    private static List<Object> sharedState(ClusterImage image) {
        return List.of(
                image.server().environment().serverVersion(),
                image.definitions().pools().stream()
                        .map(pool -> pool.name() + " " + pool.status())
                        .toList(),
                image.definitions().networks().stream()
                        .filter(NetworkTraits::isCompared)
                        .map(network -> List.of(network.name(), network.status(), network.config()))
                        .toList(),
                image.instances().stream().anyMatch(Instance::isVirtualMachine));
    }

    private static List<Object> state(ClusterImage image, String name, List<Object> shared) {
        return image.member(name)
                .map(one ->
                        List.<Object>of(shared, one.condition(), one.reachability().hasFailed()))
                .orElse(shared);
    }
}
