package dev.pileus.desktop.repair;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.repair.report.DaemonLogDialog;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.repair.wayout.DaemonRestartRequest;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/// Offers to restart a member's daemon, and to show its log. Both work through the host access, and
/// so also while the cluster cannot be read. FX thread only.
public record DaemonActions(ClusterContext context) {

    /// Registers the actions, until the connection ends.
    public void offer() {
        context.offer(
                Action.of(
                                ClusterStatus.RESTART_DAEMON,
                                Phrase.of("members.restart.do"),
                                MaterialDesignR.RESTART,
                                this::isMember,
                                member -> restart(member.name()))
                        .in(Action.Section.MORE)
                        .needs(Right.ADMINISTER, _ -> new Entity.Console()));
        context.offer(
                Action.of(
                                "member.log",
                                Phrase.of("members.log.do"),
                                MaterialDesignF.FILE_DOCUMENT_OUTLINE,
                                this::isMember,
                                member -> showLog(member.name()))
                        .in(Action.Section.MORE)
                        .needs(Right.NONE));
    }

    private boolean isMember(Subject subject) {
        return subject instanceof Entity.Member(var name)
                && (context.image().member(name).isPresent()
                        || !(context.image().link() instanceof Link.Connected));
    }

    private void showLog(String member) {
        context.shell().dialog().set(Optional.of(new DaemonLogDialog(context, member)));
    }

    /// Shows that it waits, since a daemon that hangs delays the plan by several timeouts.
    public void restart(String member) {
        if (context.plans().refuseIfReadOnly()) {
            return;
        }
        var request = new DaemonRestartRequest(member);
        var sources = context.plans().sources();
        var image = context.image();
        var waiting = context.lifetime().child();
        waiting.atEnd(context.shell().await(Phrase.of("members.restart.asking", member))::close);
        context.start(
                "plan the restart of " + member,
                () -> Planner.read(request, sources, image),
                facts -> {
                    waiting.close();
                    context.plans().propose(Proposal.of(request).with(facts));
                },
                failure -> {
                    waiting.close();
                    context.report(failure);
                });
    }
}
