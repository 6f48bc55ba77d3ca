package dev.pileus.desktop.members;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.MemberEdit;
import dev.pileus.model.members.MemberRequest;
import java.util.List;
import java.util.function.Supplier;

/// Removes and edits members, and moves instances between them. For the FX thread.
public final class MemberChanges {
    private final ClusterContext context;

    public MemberChanges(ClusterContext context) {
        this.context = context;
    }

    /// Proposes the removal of a member. A retry reads its volumes and asks Ceph again.
    void remove(String member) {
        context.plans()
                .propose(
                        Proposal.of(new MemberRequest.Remove(member))
                                .retriedBy(() -> remove(member)));
    }

    /// Starts the instances that a failed evacuation or restore has left stopped.
    public void startAgain(List<InstanceKey> instances) {
        context.plans().run(InstanceRequest.ChangePower.start(instances));
    }

    void edit(List<String> members) {
        edit(members, List.of());
    }

    /// Opens the form that edits one or several members, then applies the edit.
    ///
    /// @param filledIn the changes of a failed attempt, which prefill the form
    private void edit(List<String> members, List<MemberEdit.Change> filledIn) {
        context.<MemberRequest.Edit>ask(
                done ->
                        new MemberEditWorkflow(
                                context.image(), members, filledIn, context.tasks(), done),
                edit ->
                        context.plans()
                                .run(
                                        Proposal.of(edit)
                                                .editedBy(() -> edit(members, edit.changes()))));
    }

    void toDomain(List<String> members, String domain) {
        context.plans().run(new MemberRequest.SetDomain(members, domain));
    }

    /// Asks for the name of a failure domain, then moves the members into it.
    void toNewDomain(List<String> members) {
        context.<String>ask(
                done -> new NewDomainWorkflow(members, context.tasks(), done),
                domain -> toDomain(members, domain));
    }

    /// Adds members to a cluster group, and optionally removes them from another.
    ///
    /// @param left the group to remove the members from; empty for none
    void toGroup(List<String> members, String group, String left) {
        context.plans().run(new MemberRequest.AddToGroup(members, group, left));
    }

    /// Returns a task that plans a move of instances to a member; it may run on any thread.
    Supplier<InstanceMove> move(List<InstanceKey> instances, String target) {
        var image = context.cluster().states().image().getValue();
        var facts = context.facts(image);
        return () -> new InstanceRequest.Move(instances, target).preview(facts);
    }

    /// Asks for the target member, then moves the instances.
    void move(List<InstanceKey> instances) {
        context.<String>ask(
                done ->
                        new InstanceMoveWorkflow(
                                context.image(),
                                instances,
                                context.commands(),
                                context.tasks(),
                                done),
                target -> moveTo(instances, target));
    }

    /// Moves instances. Shows the plan first if the move causes downtime or cannot run.
    void moveTo(List<InstanceKey> instances, String target) {
        context.plans().run(new InstanceRequest.Move(instances, target));
    }
}
