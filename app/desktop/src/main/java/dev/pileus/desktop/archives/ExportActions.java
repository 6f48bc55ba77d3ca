package dev.pileus.desktop.archives;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Function;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/// Registers the actions that export and import instances and custom volumes.
///
/// @param volumes finds a volume that the window has listed
public record ExportActions(
        ClusterContext context, Function<Subject, Optional<StorageVolume>> volumes) {
    /// Registers the export and import actions for instances and volumes, until the connection
    /// ends.
    public void offer() {
        context.offer(
                Action.of(
                                "instance.export",
                                Phrase.of("exports.do.export"),
                                MaterialDesignE.EXPORT,
                                entity -> canExport() && context.instance(entity).isPresent(),
                                entity ->
                                        export(
                                                (Entity.Instance) entity,
                                                context.instance(entity)
                                                        .filter(Instance::isUp)
                                                        .isPresent()))
                        .in(Action.Section.TRANSFER)
                        .needs(Right.BACKUPS));
        context.offer(
                Action.of(
                                "volume.export",
                                Phrase.of("exports.do.export"),
                                MaterialDesignE.EXPORT,
                                entity -> canExport() && volumes.apply(entity).isPresent(),
                                entity ->
                                        export(
                                                (Entity.Volume) entity,
                                                volumes.apply(entity)
                                                        .filter(one -> !one.usedBy().isEmpty())
                                                        .isPresent()))
                        .needs(Right.BACKUPS)
                        .unless(context::whyVolumesAreBusy));
        context.offer(
                Action.of(
                                "instance.import",
                                Phrase.of("exports.do.importInstance"),
                                MaterialDesignI.IMPORT,
                                entity -> canExport() && entity instanceof Entity.Console,
                                _ -> importInto(Optional.empty(), context.project()))
                        .needs(Right.CREATE, _ -> new Entity.Instance("", "")));
        context.offer(
                Action.of(
                                "volume.import",
                                Phrase.of("exports.do.importVolume"),
                                MaterialDesignI.IMPORT,
                                entity ->
                                        canExport()
                                                && entity instanceof Entity.StoragePool(var pool)
                                                && ImportPlan.pools(context.image(), true)
                                                        .contains(pool),
                                pool ->
                                        importInto(
                                                Optional.of(pool.name()),
                                                context.image()
                                                        .definitions()
                                                        .home(
                                                                context.project(),
                                                                "features.storage.volumes")))
                        .needs(
                                Right.CREATE,
                                pool ->
                                        new Entity.Volume(
                                                pool.name(),
                                                context.home("features.storage.volumes"),
                                                "",
                                                ""))
                        .in(Action.Section.NONE));
    }

    private boolean canExport() {
        return context.image().capabilities().archives().storesBackups();
    }

    private void export(Entity subject, boolean inUse) {
        context.<PlanRequest>ask(
                done -> new ExportWorkflow(subject, inUse, context.tasks(), done), this::run);
    }

    private void importInto(Optional<String> pool, String project) {
        context.<PlanRequest>ask(
                done -> new ImportWorkflow(pool, project, context.image(), context.tasks(), done),
                this::run);
    }

    private void run(PlanRequest request, Runnable edit) {
        context.plans().run(Proposal.of(request).editedBy(edit));
    }
}
