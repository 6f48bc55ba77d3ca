package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;
import java.util.List;

/// A request whose plan rests on more than the cached state, such as a backup's files or another
/// server. It is its own [Need]: [#read] computes the plan while it reads them. The plan then stays
/// as it is when the cluster's state changes.
public interface PlanReadingRequest<P extends PlannedChange> extends PlanRequest, Need<P> {
    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of(this);
    }

    @Override
    default P draft(PlanFacts facts) {
        return facts.get(this);
    }
}
