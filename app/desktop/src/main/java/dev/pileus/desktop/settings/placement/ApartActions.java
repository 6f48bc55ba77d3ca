package dev.pileus.desktop.settings.placement;

import dev.pileus.api.Instance;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.instances.apart.ApartRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// The actions that put the selected instances into a rule that keeps them apart, or take them out.
public final class ApartActions {
    private final ClusterContext context;

    public ApartActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                Action.of(
                        "instance.apart",
                        Phrase.of("apart.do.join"),
                        MaterialDesignC.CALL_SPLIT,
                        entity -> !context.image().members().isEmpty() && !keys(entity).isEmpty(),
                        this::ask));
        context.offer(
                Action.of(
                        "instance.notApart",
                        Phrase.of("apart.do.leave"),
                        MaterialDesignC.CALL_MERGE,
                        entity -> instances(entity).stream().anyMatch(ApartActions::hasKey),
                        entity -> context.plans().propose(new ApartRequest(keys(entity), ""))));
    }

    private void ask(Subject entity) {
        var instances = keys(entity);
        context.<ApartRequest>ask(
                done -> new ApartWorkflow(context.tasks(), context.image(), instances, done),
                this::propose);
    }

    /// Shows the plan. Its result offers Balance if instances must move to keep the rule.
    private void propose(ApartRequest request, Runnable edit) {
        var proposal = Proposal.of(request).editedBy(edit);
        var balance =
                WindowNotice.Choice.of(context.shell().actions(), "cluster.balance")
                        .filter(_ -> !request.breaks(context.image()).isEmpty());
        context.plans().propose(balance.map(proposal::followedBy).orElse(proposal));
    }

    private static boolean hasKey(Instance instance) {
        return !instance.setting(ApartRules.KEY).isEmpty();
    }

    private List<Instance> instances(Subject entity) {
        return context.image().instancesOf(entity);
    }

    private List<InstanceKey> keys(Subject entity) {
        return instances(entity).stream().map(InstanceKey::of).toList();
    }
}
