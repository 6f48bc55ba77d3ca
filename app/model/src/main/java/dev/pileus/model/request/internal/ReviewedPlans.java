package dev.pileus.model.request.internal;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.edits.SharedEdit;
import dev.pileus.model.internal.resource.EditableInstance;
import dev.pileus.model.internal.resource.ResourceKinds;
import dev.pileus.model.request.ConfigChange;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import java.util.Optional;

/// Plans requests for the review by a user. The edit of a profile, network or pool that instances
/// use becomes a [SharedEdit], which needs consent; programs get the plain write from
/// [Plannable#plan].
public final class ReviewedPlans {
    private ReviewedPlans() {}

    public static PlannedChange of(Plannable request, ClusterImage image, PlanningContext context) {
        var plain = request.plan(image, context);
        return request instanceof ConfigChange change && plain.obstacles().isEmpty()
                ? shared(change, image).map(PlannedChange.class::cast).orElse(plain)
                : plain;
    }

    private static Optional<SharedEdit> shared(ConfigChange change, ClusterImage image) {
        return switch (change) {
            case ConfigChange.OfProfile(var subject, var update, var etag) ->
                    SharedEdit.of(ResourceKinds.PROFILE, subject, update, etag, image);
            case ConfigChange.OfNetwork(var subject, var update, var etag) ->
                    SharedEdit.of(ResourceKinds.NETWORK, subject, update, etag, image);
            case ConfigChange.OfPool(var subject, var update, var etag) ->
                    SharedEdit.of(ResourceKinds.POOL, subject, update, etag, image);
            case ConfigChange.OfInstance(var subject, var update, var etag) ->
                    SharedEdit.of(new EditableInstance(), subject, update, etag, image);
            default -> Optional.empty();
        };
    }
}
