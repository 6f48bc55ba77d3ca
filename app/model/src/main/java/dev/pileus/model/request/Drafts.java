package dev.pileus.model.request;

import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.Forecaster;
import dev.pileus.model.instances.CautionedCreation;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.members.AbsentMembers;
import dev.pileus.model.members.HostServicePlan;
import dev.pileus.model.members.MemberMaintenance;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.resources.BridgeSubnets;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.Optional;

/// Adds to a released request's draft what its released plan class cannot show.
public final class Drafts {
    private Drafts() {}

    static PlannedChange of(
            ChangeRequest request,
            boolean isReviewed,
            ClusterImage image,
            PlanningContext context) {
        var draft = isReviewed ? typed(request, image, context) : request.draft(image, context);
        var refusal =
                new KnownRefusals(image)
                        .of(request, draft)
                        .findFirst()
                        .or(() -> isReviewed ? refusalInReview(request, image) : Optional.empty());
        if (refusal.isPresent() && draft.obstacles().isEmpty()) {
            return new RefusedPlan(draft, refusal.get(), true);
        }
        return switch (request) {
            case MemberRequest.Evacuate(var member, _) ->
                    HostServicePlan.evacuation(draft, image, member);
            case MemberRequest.Remove(var member) -> HostServicePlan.removal(draft, image, member);
            case DefinitionChange.Define _ -> AbsentMembers.creation(draft, image);
            case DefinitionChange.Delete(var entities) ->
                    AbsentMembers.deletion(draft, entities, image);
            case InstanceRequest.Create _
                    when isReviewed && draft instanceof InstanceCreation creation ->
                    CautionedCreation.of(creation, image);
            case ConfigChange change when isReviewed && draft.obstacles().isEmpty() ->
                    shared(change, image).map(PlannedChange.class::cast).orElse(draft);
            default -> draft;
        };
    }

    /// Returns the plan from which a released draft is derived, or else that draft.
    public static PlannedChange typed(
            ChangeRequest request, ClusterImage image, PlanningContext context) {
        var commands = new StockCommands(image.server().product(), context.remote());
        return switch (request) {
            case MemberRequest.Evacuate(var member, var mode) ->
                    MemberMaintenance.evacuation(image, member, mode, commands);
            case MemberRequest.Restore(var member, var mode, var domain) -> {
                var forecast = Forecaster.INSTANCE.restore(image, member, mode, context.remote());
                yield new MemberMaintenance(forecast, commands, domain, false);
            }
            case MemberRequest.Remove(var member) ->
                    RemovalPlan.of(image, member, context.volumes(), commands, context.ceph());
            default -> request.draft(image, context);
        };
    }

    private static Optional<Remark> refusalInReview(ChangeRequest request, ClusterImage image) {
        return switch (request) {
            case InstanceRequest.ChangePower change when isRestarted(change, image) ->
                    Optional.of(
                            Remark.danger(
                                    "plan.obstacle.restarted",
                                    change.instances().getFirst().title(),
                                    change.instances().size()));
            case DefinitionChange.Define(var wanted) when !wanted.in(image).isCreated() ->
                    BridgeSubnets.clashOfNew(wanted.type(), wanted.config(), image);
            case ConfigChange.OfNetwork(var subject, var update, _) ->
                    BridgeSubnets.clashOfEdit(subject, update.config(), image);
            default -> Optional.empty();
        };
    }

    /// Returns whether all instances of a restart have come back since it was requested. Its draft
    /// would restart them all again.
    private static boolean isRestarted(InstanceRequest.ChangePower change, ClusterImage image) {
        var instances = image.instancesOf(change.subject());
        return change.power() == Power.RESTART
                && change.lastStart().isAfter(Instant.EPOCH)
                && !instances.isEmpty()
                && instances.stream()
                        .allMatch(instance ->
                                instance.isRunning()
                                        && instance.lastUsedAt().isAfter(change.lastStart()));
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
            case ConfigChange.OfImage _, ConfigChange.OfMember _, ConfigChange.OfProject _ ->
                    Optional.empty();
        };
    }
}
