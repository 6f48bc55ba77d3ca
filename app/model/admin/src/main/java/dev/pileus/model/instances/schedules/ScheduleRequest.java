package dev.pileus.model.instances.schedules;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.definitions.VolumeListing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Changes the snapshot schedule of an instance or a custom volume.
///
/// @param changes the new values of `snapshots.*` keys; an empty one removes its key
@JsonTypeName("schedule")
public record ScheduleRequest(Entity subject, Map<String, String> changes) implements PlanRequest {
    public ScheduleRequest {
        changes = Map.copyOf(changes);
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return VolumeListing.of(subject);
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.EDIT, subject);
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        var present =
                switch (subject) {
                    case Entity.Volume volume ->
                            VolumeListing.find(volume, facts).map(SnapshotSettings::of);
                    case Entity.Instance(var project, var name) ->
                            facts.image()
                                    .instance(new InstanceKey(project, name))
                                    .map(instance -> SnapshotSettings.of(instance, facts.image()));
                    default -> Optional.<SnapshotSettings>empty();
                };
        return present.<PlannedChange>map(settings ->
                        new SchedulePlan(
                                subject, changes, settings.with(changes), facts.commands()))
                .orElseGet(() -> new MissingSubject(subject.name()));
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
