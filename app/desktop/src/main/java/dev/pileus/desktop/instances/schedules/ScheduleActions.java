package dev.pileus.desktop.instances.schedules;

import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Registers the actions that edit the snapshot schedules of instances and custom volumes.
///
/// @param volumes finds a volume that the window has listed
public record ScheduleActions(
        ClusterContext context, Function<Subject, Optional<StorageVolume>> volumes) {
    static final String OF_INSTANCE = "instance.schedule";

    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                Action.of(
                                OF_INSTANCE,
                                Phrase.of("schedule.do"),
                                MaterialDesignC.CALENDAR_CLOCK,
                                entity -> entity instanceof Entity.Instance,
                                entity ->
                                        settings(entity, context.image())
                                                .ifPresent(settings ->
                                                        edit(
                                                                (Entity.Instance) entity,
                                                                settings,
                                                                PlanFacts.of(context.image(), ""))))
                        .in(Action.Section.MORE)
                        .unless(entity ->
                                settings(entity, context.image()).isPresent()
                                        ? Optional.empty()
                                        : Optional.of(Phrase.of("schedule.silent"))));
        context.offer(
                Action.of(
                                "volume.schedule",
                                Phrase.of("schedule.do"),
                                MaterialDesignC.CALENDAR_CLOCK,
                                entity -> volumes.apply(entity).isPresent(),
                                entity -> editVolume((Entity.Volume) entity))
                        .unless(context::whyVolumesAreBusy));
    }

    /// Returns an instance's snapshot settings; empty while its member does not answer, since Incus
    /// then lists it without configuration.
    static Optional<SnapshotSettings> settings(Subject instance, ClusterImage image) {
        return image.instance(new InstanceKey(instance.project(), instance.name()))
                .filter(found -> !States.silent(image).contains(found.location()))
                .map(found -> SnapshotSettings.of(found, image));
    }

    private void editVolume(Entity.Volume subject) {
        volumes.apply(subject)
                .ifPresent(volume ->
                        edit(
                                subject,
                                SnapshotSettings.of(volume),
                                VolumeListing.facts(
                                        context.image(), subject.pool(), List.of(volume))));
    }

    private void edit(Entity subject, SnapshotSettings present, PlanFacts known) {
        context.<ScheduleRequest>ask(
                done -> new ScheduleWorkflow(subject, present, context.tasks(), done),
                (request, edit) ->
                        context.plans().run(Proposal.of(request).with(known).editedBy(edit)));
    }
}
