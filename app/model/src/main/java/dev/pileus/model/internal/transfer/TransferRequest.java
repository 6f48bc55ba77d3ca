package dev.pileus.model.internal.transfer;

import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;

/// A request to copy, refresh or move an instance to another cluster. It holds what was read from
/// both, which its run reads again, so no plan file can store it.
public final class TransferRequest implements Plannable {
    private final TransferSurvey survey;

    TransferRequest(TransferSurvey survey) {
        this.survey = survey;
    }

    /// Reads the instance and an earlier copy; blocks.
    ///
    /// @param name of the source cluster, as the user knows it
    /// @throws dev.pileus.client.ClientException if either cannot be read
    public static TransferRequest read(
            String name,
            ClusterConnection source,
            InstanceKey instance,
            TransferTarget target,
            TransferOptions options) {
        return new TransferRequest(TransferSurvey.read(name, source, instance, target, options));
    }

    @Override
    public Entity subject() {
        return new Entity.Instance(survey.key().project(), survey.key().name());
    }

    @Override
    public TransferPlan plan(ClusterImage image, PlanningContext context) {
        return draft(image, context);
    }

    /// Computes the whole plan: its own checks cover the rights and the maintenance of both
    /// clusters.
    @Override
    public TransferPlan draft(ClusterImage image, PlanningContext context) {
        return new TransferChecks(survey, image).plan();
    }

    /// Returns true, since a failed run undoes its stop and start: no step may be skipped later.
    @Override
    public boolean plansRemainder() {
        return true;
    }
}
