package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.schedules.SchedulePlan;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import java.util.Map;
import java.util.Optional;

/// Changes the snapshot schedule of an instance or a custom volume. The planning context must have
/// the volume.
///
/// @param changes the new values of `snapshots.*` keys; an empty one removes its key
@JsonTypeName("schedule")
public record ScheduleRequest(Entity subject, Map<String, String> changes)
        implements ChangeRequest {
    public ScheduleRequest {
        changes = Map.copyOf(changes);
    }

    @Override
    public PlannedChange draft(ClusterImage image, PlanningContext context) {
        var present =
                switch (subject) {
                    case Entity.Volume volume -> context.volume(volume).map(SnapshotSettings::of);
                    case Entity.Instance(var project, var name) ->
                            image.instance(new InstanceKey(project, name))
                                    .map(instance -> SnapshotSettings.of(instance, image));
                    default -> Optional.<SnapshotSettings>empty();
                };
        return present.<PlannedChange>map(settings ->
                        new SchedulePlan(
                                subject, changes, settings.with(changes), context.commands(image)))
                .orElseGet(() -> new MissingSubject(subject.name()));
    }
}
