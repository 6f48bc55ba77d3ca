package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// All that a plan is computed from, besides its request.
///
/// @param remote the cluster's name in the stock client; may be empty
/// @param values what each need has read
public record PlanFacts(ClusterImage image, String remote, Map<Need<?>, Object> values) {
    public PlanFacts {
        values = Map.copyOf(values);
    }

    public static PlanFacts of(ClusterImage image, String remote) {
        return new PlanFacts(image, remote, Map.of());
    }

    /// Returns the builder of the stock client's commands for this cluster.
    public StockCommands commands() {
        return new StockCommands(image.server().product(), remote);
    }

    /// Returns the value of a need.
    ///
    /// @throws IllegalStateException if it was not read
    public <T> T get(Need<T> need) {
        return find(need).orElseThrow(() -> new IllegalStateException(need + " was not read"));
    }

    @SuppressWarnings("unchecked") // a need is stored with the value that it has read
    public <T> Optional<T> find(Need<T> need) {
        return Optional.ofNullable((T) values.get(need));
    }

    public <T> PlanFacts with(Need<T> need, T value) {
        var all = new HashMap<>(values);
        all.put(need, value);
        return new PlanFacts(image, remote, all);
    }

    /// Returns the same values with another state of the cluster.
    public PlanFacts at(ClusterImage now) {
        return new PlanFacts(now, remote, values);
    }
}
