package dev.pileus.desktop.copies.internal;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.plan.Proposal;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.internal.transfer.TransferTarget;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The actions that copy or move an instance, or copy a volume, to the cluster of another saved
/// connection.
public final class TransferActions {
    private final ClusterContext context;
    private final ConnectionBook book;
    private final TransferWorkflow.TargetReader reader;

    public TransferActions(
            ClusterContext context, ConnectionBook book, Connector connector, InstantSource time) {
        this.context = context;
        this.book = book;
        this.reader = saved -> TransferTarget.read(saved, connector, book, time);
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        offer("instance.transfer", Phrase.of("transfer.do"), Entity.Instance.class);
        offer("volume.transfer", Phrase.of("transfer.volume.do"), Entity.Volume.class);
    }

    private void offer(String id, Phrase title, Class<? extends Entity> kind) {
        context.offer(
                Action.of(id, title, MaterialDesignT.TRANSFER, kind::isInstance, this::ask)
                        .unless(_ ->
                                Optional.of(Phrase.of("transfer.noCluster"))
                                        .filter(_ -> others().isEmpty())));
    }

    private List<SavedConnection> others() {
        return book.connections().stream()
                .filter(one -> !one.name().equals(context.clusterName()))
                .toList();
    }

    private void ask(Subject original) {
        context.<Plannable>ask(
                done -> new TransferWorkflow(context, original, others(), reader, done),
                (request, edit) -> context.plans().propose(Proposal.of(request).retriedBy(edit)));
    }
}
