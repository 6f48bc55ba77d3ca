package dev.pileus.desktop.instances.iso;

import dev.pileus.api.Instance;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.iso.IsoRequest;
import dev.pileus.model.instances.iso.IsoVolumes;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/// The actions that upload and eject ISO files.
public record IsoActions(ClusterContext context) {
    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                Action.of(
                                "iso.upload",
                                Phrase.of("machines.do.upload"),
                                MaterialDesignD.DISC,
                                this::offersUpload,
                                this::upload)
                        .needs(
                                Right.CREATE,
                                _ ->
                                        new Entity.Volume(
                                                "",
                                                context.home("features.storage.volumes"),
                                                "",
                                                ""))
                        .unless(_ ->
                                context.image().capabilities().storage().storesIsoFiles()
                                        ? Optional.empty()
                                        : Optional.of(Phrase.of("machines.upload.unsupported"))));
        context.offer(
                Action.of(
                                "instance.eject",
                                Phrase.of("machines.do.eject"),
                                MaterialDesignE.EJECT_OUTLINE,
                                subject -> machine(subject).isPresent(),
                                subject -> machine(subject).ifPresent(this::eject))
                        .in(Action.Section.MORE)
                        .needs(Right.EDIT));
    }

    private boolean offersUpload(Subject subject) {
        var image = context.image();
        return image.isRead()
                && image.capabilities().instances().runsVirtualMachines()
                && (subject instanceof Entity.Console
                        || (subject instanceof Entity.StoragePool(var pool)
                                && IsoVolumes.pools(image).contains(pool)));
    }

    private void upload(Subject subject) {
        var pool =
                Optional.of(subject)
                        .filter(Entity.StoragePool.class::isInstance)
                        .map(Subject::name);
        context.<IsoRequest>ask(
                done ->
                        new IsoUploadWorkflow(
                                pool, context.project(), context.image(), context.tasks(), done),
                (request, edit) -> context.plans().run(Proposal.of(request).editedBy(edit)));
    }

    private Optional<Instance> machine(Subject subject) {
        return context.instance(subject).filter(IsoVolumes::mayHaveOne);
    }

    private void eject(Instance machine) {
        context.start(
                "look for ISO files",
                () -> IsoVolumes.inserted(context.server(), machine),
                devices -> propose(InstanceKey.of(machine), devices),
                context::report);
    }

    private void propose(InstanceKey machine, List<String> devices) {
        if (devices.isEmpty()) {
            context.shell().hint(Phrase.of("machines.eject.none", machine.title()));
            return;
        }
        var variants =
                devices.stream()
                        .map(device ->
                                new Proposal.Variant(
                                        Phrase.verbatim(device),
                                        new IsoRequest.Eject(machine, device)));
        context.plans().propose(Proposal.of(variants.toList()));
    }
}
