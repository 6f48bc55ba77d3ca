package dev.pileus.desktop.context;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import java.util.function.Function;

/// Reads the needs of a request while its wizard is still open, so that a failure shows there.
/// Create it on the FX thread; [#apply] blocks.
public record RequestReader(Sources sources, ClusterImage image)
        implements Function<PlanRequest, Proposal> {
    public static RequestReader of(ClusterContext context) {
        return new RequestReader(context.plans().sources(), context.image());
    }

    @Override
    public Proposal apply(PlanRequest request) {
        return Proposal.of(request).with(Planner.read(request, sources, image));
    }
}
