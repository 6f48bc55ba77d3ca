package dev.pileus.desktop.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.desktop.wizards.ChoiceWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.server.InstanceCapabilities;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.MoveLosses;
import dev.pileus.model.instances.copies.PoolMove;
import dev.pileus.model.instances.copies.ProjectMove;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// The actions that publish an instance, copy its snapshot, rebuild it, or move it to another pool
/// or project. Each reads what its plan needs, asks for the rest, and shows the plan.
public final class CopyActions {
    private final ClusterContext context;
    private final ImageCatalogs catalogs;

    public CopyActions(ClusterContext context, ImageCatalogs catalogs) {
        this.context = context;
        this.catalogs = catalogs;
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                action(
                                "instance.publish",
                                "copies.do.publish",
                                MaterialDesignP.PUBLISH,
                                this::publish)
                        .in(Action.Section.TRANSFER)
                        .needs(Right.CREATE, _ -> new Entity.Image("", "")));
        context.offer(
                action(
                                "instance.copySnapshot",
                                "copies.do.snapshot",
                                MaterialDesignC.CAMERA_PLUS_OUTLINE,
                                this::copySnapshot)
                        .in(Action.Section.TRANSFER)
                        .needs(Right.CREATE, one -> new Entity.Instance(one.project(), "")));
        context.offer(
                action(
                                "instance.moveToPool",
                                "copies.do.pool",
                                MaterialDesignD.DATABASE_ARROW_RIGHT_OUTLINE,
                                this::moveToPool)
                        .in(Action.Section.TRANSFER)
                        .unless(one ->
                                lacks(
                                                InstanceCapabilities::movesBetweenPools,
                                                "copies.pool.unsupported")
                                        .or(() ->
                                                lacksTargets(
                                                        one,
                                                        PoolMove::targets,
                                                        "copies.pool.none"))));
        context.offer(
                action(
                                "instance.moveToProject",
                                "copies.do.project",
                                MaterialDesignF.FOLDER_MOVE_OUTLINE,
                                this::moveToProject)
                        .in(Action.Section.TRANSFER)
                        .unless(one ->
                                lacks(
                                                InstanceCapabilities::movesBetweenProjects,
                                                "copies.project.unsupported")
                                        .or(() ->
                                                lacksTargets(
                                                        one,
                                                        ProjectMove::targets,
                                                        "copies.project.none"))));
        context.offer(
                action(
                                "instance.rebuild",
                                "copies.do.rebuild",
                                MaterialDesignA.AUTORENEW,
                                this::rebuild)
                        .unless(_ ->
                                lacks(
                                        InstanceCapabilities::rebuildsInstances,
                                        "copies.rebuild.unsupported"))
                        .needs(Right.EDIT)
                        .dangerous());
    }

    private Action action(String id, String title, Ikon icon, Consumer<Instance> run) {
        return Action.of(
                id,
                Phrase.of(title),
                icon,
                selection -> context.instance(selection).isPresent(),
                selection -> context.instance(selection).ifPresent(run));
    }

    private Optional<Phrase> lacks(Predicate<InstanceCapabilities> ability, String reason) {
        return ability.test(context.image().capabilities().instances())
                ? Optional.empty()
                : Optional.of(Phrase.of(reason));
    }

    private Optional<Phrase> lacksTargets(
            Subject selection,
            BiFunction<ClusterImage, Instance, List<String>> targets,
            String reason) {
        return context.instance(selection)
                .filter(one -> targets.apply(context.image(), one).isEmpty())
                .map(_ -> Phrase.of(reason));
    }

    private void publish(Instance instance) {
        withSnapshots(
                instance,
                all -> ask(done -> new PublishWorkflow(context, instance, names(all), done)));
    }

    private void copySnapshot(Instance instance) {
        withSnapshots(
                instance,
                all -> {
                    if (all.isEmpty()) {
                        context.shell().hint(Phrase.of("instances.snapshots.none"));
                    } else {
                        ask(done -> new SnapshotCopyWorkflow(context, instance, all, done));
                    }
                });
    }

    private void rebuild(Instance instance) {
        withSnapshots(instance, all -> rebuild(instance, names(all)));
    }

    private void rebuild(Instance instance, List<String> snapshots) {
        var key = InstanceKey.of(instance);
        ask(done ->
                new RebuildWorkflow(
                        context,
                        catalogs,
                        instance,
                        source -> done.accept(new CopyRequest.Rebuild(key, source, snapshots))));
    }

    private void moveToPool(Instance instance) {
        var key = InstanceKey.of(instance);
        withLosses(
                key,
                losses ->
                        askTarget(
                                key,
                                "copies.pool.",
                                PoolMove.targets(context.image(), instance),
                                pool -> new CopyRequest.ToPool(key, new PoolMove(pool, losses))));
    }

    private void moveToProject(Instance instance) {
        var key = InstanceKey.of(instance);
        withLosses(
                key,
                losses ->
                        askTarget(
                                key,
                                "copies.project.",
                                ProjectMove.targets(context.image(), instance),
                                project ->
                                        new CopyRequest.ToProject(
                                                key, new ProjectMove(project, losses))));
    }

    private void askTarget(
            InstanceKey instance,
            String texts,
            List<String> targets,
            Function<String, CopyRequest> request) {
        ask(done ->
                new ChoiceWorkflow(
                        context.tasks(),
                        Phrase.of(texts + "form", instance.title()),
                        Phrase.of("wizard.plan"),
                        Phrase.of(texts + "field"),
                        targets,
                        target -> done.accept(request.apply(target))));
    }

    private void ask(Function<Consumer<CopyRequest>, WizardWorkflow<?>> form) {
        context.ask(
                form,
                (request, edit) -> context.plans().propose(Proposal.of(request).editedBy(edit)));
    }

    private void withLosses(InstanceKey instance, Consumer<MoveLosses> next) {
        context.start(
                "list backups",
                () -> MoveLosses.read(context.server(), instance),
                next,
                context::report);
    }

    /// Reads the snapshots, newest first.
    private void withSnapshots(Instance instance, Consumer<List<InstanceSnapshot>> next) {
        context.start(
                "list snapshots",
                () ->
                        context.server()
                                .instances()
                                .snapshots(instance.project(), instance.name())
                                .reversed(),
                next,
                context::report);
    }

    private static List<String> names(List<InstanceSnapshot> snapshots) {
        return snapshots.stream().map(InstanceSnapshot::name).toList();
    }
}
