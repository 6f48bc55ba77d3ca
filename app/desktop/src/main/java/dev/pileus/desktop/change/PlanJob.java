package dev.pileus.desktop.change;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.List;

/// A proposed change with its subject and variants, kept from its proposal until its outcome is
/// reported.
///
/// @param options at least one; the first is the default
/// @param undoes whether it undoes an earlier change
record PlanJob(Subject subject, List<PlanOption> options, boolean undoes) {
    PlanJob {
        options = List.copyOf(options);
    }

    PlanJob startedIn(ClusterImage image) {
        return new PlanJob(
                subject, options.stream().map(one -> one.startedIn(image)).toList(), undoes);
    }
}
