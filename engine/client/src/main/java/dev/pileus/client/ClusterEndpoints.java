package dev.pileus.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The endpoints of one cluster in failover order: the last one that worked, then the configured
/// ones, then discovered members. Thread-safe.
final class ClusterEndpoints {
    private final List<Endpoint> configured;
    private final boolean learning;
    private List<Endpoint> learned = List.of();
    private @Nullable Endpoint preferred;

    /// Creates a list that ignores discovered members.
    static ClusterEndpoints fixed(List<Endpoint> endpoints) {
        return new ClusterEndpoints(endpoints, false);
    }

    /// Creates a list that is extended by discovered members.
    static ClusterEndpoints learning(List<Endpoint> endpoints) {
        return new ClusterEndpoints(endpoints, true);
    }

    private ClusterEndpoints(List<Endpoint> configured, boolean learning) {
        this.configured = List.copyOf(configured);
        this.learning = learning;
    }

    synchronized List<Endpoint> inOrder() {
        var order = new LinkedHashSet<Endpoint>();
        if (preferred != null) {
            order.add(preferred);
        }
        order.addAll(configured);
        order.addAll(learned);
        return List.copyOf(order);
    }

    /// Returns the endpoint to try first, without building the whole failover list of [#inOrder],
    /// which can have 1,000 entries.
    synchronized Endpoint first() {
        return preferred != null ? preferred : configured.getFirst();
    }

    synchronized List<Endpoint> learned() {
        return learned;
    }

    synchronized void worked(Endpoint endpoint) {
        preferred = endpoint;
    }

    /// Prefers the next endpoint, if there is one and the failed endpoint was first in order.
    synchronized void failed(Endpoint endpoint) {
        var order = new ArrayList<>(inOrder());
        if (order.size() > 1 && order.getFirst().equals(endpoint)) {
            preferred = order.get(1);
        }
    }

    /// Replaces the discovered endpoints, which drops members that have left.
    synchronized void learn(Collection<Endpoint> members) {
        if (!learning) {
            return;
        }
        learned = List.copyOf(members);
        if (preferred != null && !configured.contains(preferred) && !learned.contains(preferred)) {
            preferred = null;
        }
    }
}
