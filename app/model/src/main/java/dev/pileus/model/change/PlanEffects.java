package dev.pileus.model.change;

import java.util.stream.Stream;
import dev.pileus.model.change.Effect.Kind;
import dev.pileus.model.cluster.ClusterImage;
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
        return switch (plan) {
            case RollbackPlan rollback -> Stream.concat(InstanceEffects.of(rollback).stream(), rollback.draft().effects(image).stream()).toList();
            
            default -> plan.effects(image);
        };
    }

}
