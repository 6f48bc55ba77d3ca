package dev.pileus.model.change;

import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.BridgeOverlaps;
import dev.pileus.model.definitions.DefinitionDeletion;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.VolumeBatch;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.forecast.maintenance.ReleasedForecasts;
import dev.pileus.model.instances.InstanceDeletion;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.RollbackPlan;
import dev.pileus.model.members.GroupEdit;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.members.MemberMaintenance;
import dev.pileus.model.members.MemberRemoval;
import dev.pileus.model.members.RemovalPlan;
import dev.pileus.model.members.RemovalTasks;
import dev.pileus.model.members.maintenance.MaintenanceEffects;
import dev.pileus.model.planfile.ReopenedPlan;
import dev.pileus.model.repair.RaftNodeRemoval;
import dev.pileus.model.request.ClusterEffects;
import dev.pileus.model.request.InstanceEffects;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.settings.access.ClientRevocation;
import dev.pileus.model.settings.certificates.CertificateChange;
import java.util.ArrayList;
import java.util.List;

/// Collects the effects of any plan: its own, those of its steps, and those of a plan that it
/// wraps.
public final class PlanEffects {

    private PlanEffects() {}

    public static List<Effect> of(PlannedChange plan, ClusterImage image) {
        var effects = new ArrayList<>(own(plan, image));
        if (plan instanceof PlanWrapper wrapper) {
            effects.addAll(of(wrapper.draft(), image));
        } else if (plan instanceof StepPlan stepwise) {
            stepwise.steps().forEach(step -> effects.addAll(own(step.task(), image)));
        }
        return effects;
    }

    /// A released class cannot implement [Affecting], and has a case here instead.
    private static List<Effect> own(Object part, ClusterImage image) {
        return switch (part) {
            case Affecting affecting -> affecting.effects(image);
            case ReopenedPlan reopened -> of(reopened.current(), image);
            case PowerChange plan -> InstanceEffects.of(plan, image);
            case InstanceDeletion plan -> InstanceEffects.of(plan);
            case InstanceEdit plan -> InstanceEffects.of(plan, image);
            case RollbackPlan plan -> InstanceEffects.of(plan);
            case VolumeChange plan -> InstanceEffects.of(plan, image);
            case VolumeBatch plan ->
                    plan.changes().stream().flatMap(change -> own(change, image).stream()).toList();
            case MemberRemoval plan ->
                    own(new RemovalPlan(ReleasedForecasts.decode(plan.removal()), plan), image);
            case MaintenancePlan plan ->
                    MaintenanceEffects.of(ReleasedForecasts.decode(plan.plan()), image);
            case MemberMaintenance plan -> MaintenanceEffects.of(plan.forecast(), image);
            case RemovalTasks.Evacuate(var forecast) ->
                    MaintenanceEffects.beforeRemoval(forecast, image);
            case RemovalPlan plan -> ClusterEffects.of(plan, image);
            case DefinitionDeletion plan -> ClusterEffects.ofDeletion(plan.users().keySet(), image);
            case ResourceDeletion plan -> ClusterEffects.ofDeletion(plan.users().keySet(), image);
            case GroupEdit plan when plan.isDestructive() ->
                    List.of(
                            Effect.of(
                                    Kind.NOTE,
                                    Affected.Type.DEFINITION.named(
                                            plan.before().orElseThrow().name()),
                                    "effect.deleted"));
            case SharedEdit plan -> ClusterEffects.of(plan, image);
            case CertificateChange plan -> ClusterEffects.of(plan, image);
            case ClientRevocation plan -> ClusterEffects.of(plan);
            case DefinitionPlan plan when plan.wanted().kind() == DefinitionRequest.Kind.NETWORK ->
                    BridgeOverlaps.ofNew(plan.wanted(), image);
            case DefinitionPlan plan ->
                    plan.wanted().wiped().stream()
                            .map(Affected.Type.DISK::named)
                            .map(disk -> Effect.of(Kind.DATA_LOST, disk, "effect.erased"))
                            .toList();
            case RaftNodeRemoval _ ->
                    List.of(Effect.of(Kind.DATA_CHANGED, Affected.DATABASE, "repair.effect.node"));
            default -> List.of();
        };
    }
}
