package dev.pileus.desktop.instances;

import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.desktop.instances.iso.IsoInputs;
import dev.pileus.desktop.settings.placement.ApartActions;
import dev.pileus.desktop.wizards.ChoiceWorkflow;
import dev.pileus.desktop.wizards.NameWorkflow;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.instances.files.InstanceNameRule;
import dev.pileus.model.instances.forms.TagRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The instance actions for menus, the inspector, the command palette and keyboard shortcuts.
public final class InstanceActions {
    private final ClusterContext context;
    private final ImageCatalogs catalogs;

    public InstanceActions(ClusterContext context, ImageCatalogs catalogs) {
        this.catalogs = catalogs;
        this.context = context;
    }

    /// Registers the instance actions, such as create, start, snapshot and delete, until the
    /// connection ends.
    public void offer() {
        context.offer(
                Action.of(
                                "instance.create",
                                Phrase.of("instances.do.create"),
                                MaterialDesignP.PLUS,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().isRead(),
                                _ -> create(Optional.empty(), Optional.empty()))
                        .needs(Right.CREATE, _ -> new Entity.Instance("", "")));
        context.offer(
                Action.of(
                                "image.launch",
                                Phrase.of("instances.do.launch"),
                                MaterialDesignP.PLAY,
                                entity -> entity instanceof Entity.Image,
                                entity -> create(Optional.empty(), imageOf(entity)))
                        .needs(Right.CREATE, _ -> new Entity.Instance("", "")));
        power(Power.START, MaterialDesignP.PLAY);
        power(Power.STOP, MaterialDesignS.STOP);
        power(Power.RESTART, MaterialDesignR.RESTART);
        power(Power.FREEZE, MaterialDesignP.PAUSE);
        power(Power.UNFREEZE, MaterialDesignP.PLAY_PAUSE);
        context.offer(
                Action.of(
                                "instance.snapshot",
                                Phrase.of("instances.do.snapshot"),
                                MaterialDesignC.CAMERA_OUTLINE,
                                entity -> !instances(entity).isEmpty(),
                                this::takeSnapshots)
                        .needs(Right.SNAPSHOTS));
        context.offer(
                one(
                                "instance.revert",
                                "revert",
                                MaterialDesignR.RESTORE,
                                instance -> readSnapshots(InstanceEdit.Kind.REVERT, instance))
                        .in(Action.Section.NONE));
        context.offer(
                one(
                                "instance.forget",
                                "forget",
                                MaterialDesignC.CAMERA_OFF_OUTLINE,
                                instance -> readSnapshots(InstanceEdit.Kind.FORGET, instance))
                        .needs(Right.SNAPSHOTS)
                        .in(Action.Section.NONE));
        context.offer(
                one(
                                "instance.copy",
                                "copy",
                                MaterialDesignC.CONTENT_COPY,
                                instance -> create(Optional.of(instance), Optional.empty()))
                        .in(Action.Section.TRANSFER)
                        .needs(Right.CREATE, _ -> new Entity.Instance("", "")));
        context.offer(
                one("instance.rename", "rename", MaterialDesignR.RENAME_BOX, this::rename)
                        .in(Action.Section.MORE)
                        .on("F2")
                        .unless(entity ->
                                instances(entity).stream().anyMatch(Instance::isUp)
                                        ? Optional.of(Phrase.of("instances.rename.runs"))
                                        : Optional.empty()));
        context.offer(
                Action.of(
                                "instance.delete",
                                Phrase.of("instances.do.delete"),
                                MaterialDesignD.DELETE,
                                entity -> !instances(entity).isEmpty(),
                                this::delete)
                        .on("Delete")
                        .dangerous());
        new ApartActions(context).offer();
        context.offer(
                Action.of(
                                "instance.tags",
                                Phrase.of("tags.do"),
                                MaterialDesignT.TAG_OUTLINE,
                                entity -> !instances(entity).isEmpty(),
                                this::editTags)
                        .in(Action.Section.MORE));
    }

    private Action one(String id, String word, Ikon icon, Consumer<InstanceKey> run) {
        return Action.of(
                id,
                Phrase.of("instances.do." + word),
                icon,
                entity -> instances(entity).size() == 1,
                entity ->
                        instances(entity).stream().findFirst().map(InstanceKey::of).ifPresent(run));
    }

    /// Registers a state change action, which is offered if it applies to any selected instance.
    private void power(Power power, Ikon icon) {
        context.offer(
                Action.of(
                                "instance." + power.word(),
                                Phrase.of("instances.do." + power.word()),
                                icon,
                                entity -> instances(entity).stream().anyMatch(power::suits),
                                entity -> change(power, entity))
                        .needs(Right.POWER)
                        .in(Action.Section.POWER));
    }

    /// Returns the selected instances; empty if the selection includes anything but existing
    /// instances.
    private List<Instance> instances(Subject entity) {
        var found = context.image().instancesOf(entity);
        return found.size() == entity.all().size() ? found : List.of();
    }

    private Optional<Image> imageOf(Subject entity) {
        return entity instanceof Entity.Image(var project, var fingerprint)
                ? context.image().definitions().image(project, fingerprint)
                : Optional.empty();
    }

    /// Changes the power state of the selected instances. Start and unfreeze run at once; a change
    /// that interrupts the instances shows its plan first.
    private void change(Power power, Subject entity) {
        var instances = instances(entity).stream().filter(power::suits).toList();
        if (instances.isEmpty()) {
            // Does nothing: the instances changed state after the action was offered.
            return;
        }
        var ordinary = InstanceRequest.ChangePower.of(power, instances, false);
        if (!power.interrupts()) {
            context.plans().run(ordinary);
        } else if (power == Power.FREEZE) {
            context.plans().propose(ordinary);
        } else {
            var forced = InstanceRequest.ChangePower.of(power, instances, true);
            context.plans()
                    .propose(
                            Proposal.of(
                                    List.of(
                                            new Proposal.Variant(
                                                    Phrase.of("instances.ordinary"), ordinary),
                                            new Proposal.Variant(
                                                    Phrase.of("instances.force"), forced))));
        }
    }

    private List<InstanceKey> keys(Subject entity) {
        return entity.all().stream()
                .map(one -> new InstanceKey(one.project(), one.name()))
                .toList();
    }

    private void editTags(Subject entity) {
        context.<TagRequest>ask(
                done -> new TagWorkflow(context.tasks(), context.image(), instances(entity), done),
                (request, edit) -> context.plans().propose(Proposal.of(request).editedBy(edit)));
    }

    private void delete(Subject entity) {
        context.plans().propose(new InstanceRequest.Delete(keys(entity)));
    }

    private void create(Optional<InstanceKey> original, Optional<Image> from) {
        context.<InstanceRequest.Create>ask(
                done ->
                        new InstanceWorkflow(
                                context.image(),
                                original,
                                from,
                                context.shell().projects().chosen().get(),
                                context.commands(),
                                new InstanceWorkflow.Sources(
                                        catalogs, IsoInputs.Lister.of(context)),
                                context.tasks(),
                                done),
                (wanted, edit) -> context.plans().run(Proposal.of(wanted).editedBy(edit)));
    }

    private void rename(InstanceKey instance) {
        ask(
                InstanceEdit.Kind.RENAME,
                List.of(instance),
                instance.name(),
                name -> checkNewName(instance, name),
                name -> new InstanceRequest.Rename(instance, name));
    }

    private Optional<Phrase> checkNewName(InstanceKey instance, String name) {
        if (!InstanceNameRule.accepts(name)) {
            return Optional.of(Phrase.of("instances.name.bad"));
        }
        return context.image()
                .instance(new InstanceKey(instance.project(), name))
                .filter(_ -> !name.equals(instance.name()))
                .map(_ -> Phrase.of("instances.name.taken", name));
    }

    private void takeSnapshots(Subject entity) {
        var instances = keys(entity);
        ask(
                InstanceEdit.Kind.SNAPSHOT,
                instances,
                "",
                NameWorkflow::checkSnapshot,
                name -> new InstanceRequest.Snapshot(instances, name));
    }

    private void readSnapshots(InstanceEdit.Kind kind, InstanceKey instance) {
        context.start(
                "list snapshots",
                () -> context.server().instances().snapshots(instance.project(), instance.name()),
                found -> chooseSnapshot(kind, instance, found.reversed()),
                context::report);
    }

    private void chooseSnapshot(
            InstanceEdit.Kind kind, InstanceKey instance, List<InstanceSnapshot> snapshots) {
        if (snapshots.isEmpty()) {
            context.shell().hint(Phrase.of("instances.snapshots.none"));
            return;
        }
        context.<String>ask(
                done ->
                        new ChoiceWorkflow(
                                context.tasks(),
                                Phrase.of("instances.snapshots.choose", instance.title()),
                                Phrase.of("wizard.plan"),
                                Phrase.of("definitions.volume.which"),
                                snapshots.stream().map(InstanceSnapshot::name).toList(),
                                done),
                name -> context.plans().propose(SnapshotTab.request(kind, instance, name)));
    }

    private void ask(
            InstanceEdit.Kind kind,
            List<InstanceKey> instances,
            String before,
            Function<String, Optional<Phrase>> check,
            Function<String, InstanceRequest> request) {
        context.<String>ask(
                done ->
                        new NameWorkflow(
                                context.tasks(),
                                kind.title(instances, before),
                                Phrase.of(kind.key() + "run"),
                                before,
                                check,
                                done),
                (name, edit) ->
                        context.plans().run(Proposal.of(request.apply(name)).editedBy(edit)));
    }
}
