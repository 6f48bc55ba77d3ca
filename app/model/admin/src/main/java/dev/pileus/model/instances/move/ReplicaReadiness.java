package dev.pileus.model.instances.move;

import dev.pileus.api.Instance;
import dev.pileus.base.Deadline;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.maintenance.ReplicaStops;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the readiness commands of the replicas that must serve while a plan stops others. Its value
/// is those that have passed; empty on a read-only connection, which runs no command.
public record ReplicaReadiness(Set<InstanceKey> stopping)
        implements Need<Optional<Set<ReplicaReadiness.Boot>>> {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /// An instance since its last start. A retry plans with the first plan's facts, which say
    /// nothing about a replica that has restarted since.
    public record Boot(InstanceKey instance, String member, Instant at) {
        static Boot of(Instance one) {
            return new Boot(InstanceKey.of(one), one.location(), one.lastUsedAt());
        }
    }

    /// Returns the need of a plan that may stop these instances; none if they have no rule.
    public static List<Need<?>> of(Stream<Instance> stopping) {
        var replicas =
                stopping.filter(ReplicaStops::mayHaveRule)
                        .map(InstanceKey::of)
                        .collect(Collectors.toSet());
        return replicas.isEmpty() ? List.of() : List.of(new ReplicaReadiness(replicas));
    }

    /// Returns facts with which reading a request's needs runs no command, for a dry run.
    public static PlanFacts unasked(PlanRequest request, PlanFacts known) {
        return request.needs(known.image()).stream()
                .filter(ReplicaReadiness.class::isInstance)
                .findAny()
                .map(need -> known.with((ReplicaReadiness) need, Optional.empty()))
                .orElse(known);
    }

    /// Returns the image, in which a replica with a readiness command serves only if it has passed.
    public static ClusterImage inform(PlanFacts facts) {
        var passed =
                facts.values().keySet().stream()
                        .filter(ReplicaReadiness.class::isInstance)
                        .findAny()
                        .flatMap(need -> facts.get((ReplicaReadiness) need));
        var ready = passed.orElse(Set.of());
        var others =
                facts.image().instances().stream()
                        .filter(one -> ReplicaStops.mayHaveRule(one) && check(one).isPresent())
                        .filter(one -> !ready.contains(Boot.of(one)))
                        .map(InstanceKey::of)
                        .collect(Collectors.toSet());
        return facts.image().withObservation(new ReplicaStops.Unproven(others, passed.isPresent()));
    }

    @Override
    public Optional<Set<Boot>> read(Sources sources, ClusterImage image) {
        var connection = sources.connection();
        return connection.mark().readOnly()
                ? Optional.empty()
                : Optional.of(ask(connection.api(), image));
    }

    /// Asks all rules concerned at once; blocks.
    public Set<Boot> ask(ServerApi server, ClusterImage image) {
        var ready = ConcurrentHashMap.<Boot>newKeySet();
        var end = Deadline.in(LIMIT);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var replicas : ApartRules.of(image).replicas().values()) {
                if (replicas.size() > 1 && replicas.stream().anyMatch(this::stops)) {
                    threads.execute(() -> ask(server, candidates(image, replicas), end, ready));
                }
            }
        }
        return Set.copyOf(ready);
    }

    private List<Instance> candidates(ClusterImage image, List<Instance> replicas) {
        return replicas.stream()
                .filter(one -> one.isRunning() && ReplicaStops.isInService(image, one.location()))
                .sorted(Comparator.comparing(this::stops))
                .toList();
    }

    /// Ends at the first ready replica that the plan leaves alone.
    private void ask(ServerApi server, List<Instance> replicas, Deadline end, Set<Boot> ready) {
        for (var one : replicas) {
            if (check(one).stream().allMatch(it -> it.passes(server, InstanceKey.of(one), end))) {
                ready.add(Boot.of(one));
                if (!stops(one)) {
                    return;
                }
            }
        }
    }

    private boolean stops(Instance instance) {
        return stopping.contains(InstanceKey.of(instance));
    }

    private static Optional<ReadinessCheck> check(Instance instance) {
        return ReadinessCheck.of(instance, LIMIT);
    }
}
