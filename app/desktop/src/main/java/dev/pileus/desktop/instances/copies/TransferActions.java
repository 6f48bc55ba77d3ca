package dev.pileus.desktop.instances.copies;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The actions that copy or move an instance, or copy a volume, to the cluster of another saved
/// connection.
public final class TransferActions {
    private final ClusterContext context;

    public TransferActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        offer("instance.transfer", Phrase.of("transfer.do"), Entity.Instance.class);
        offer("volume.transfer", Phrase.of("transfer.volume.do"), Entity.Volume.class);
    }

    private void offer(String id, Phrase title, Class<? extends Entity> kind) {
        context.offer(
                Action.of(id, title, MaterialDesignT.TRANSFER, kind::isInstance, this::ask)
                        .in(Action.Section.TRANSFER)
                        .unless(this::hindrance));
    }

    private Optional<Phrase> hindrance(Subject original) {
        return context.whyVolumesAreBusy(original)
                .filter(_ -> original instanceof Entity.Volume)
                .or(() ->
                        Optional.of(Phrase.of("transfer.noCluster"))
                                .filter(_ -> others().isEmpty()));
    }

    private List<SavedConnection> others() {
        return context.plans().sources().book().connections().stream()
                .filter(one -> !one.name().equals(context.clusterName()))
                .toList();
    }

    private void ask(Subject original) {
        context.<Proposal>ask(
                done -> new TransferWorkflow(context, original, others(), done),
                (proposal, edit) -> context.plans().propose(proposal.retriedBy(edit)));
    }
}
