package dev.pileus.model.repair.database;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// Removes a Raft node that is not a cluster member. The daemons keep running.
///
/// @param member the member on which the commands run
/// @param address the node's `host:port`
/// @param copy the file name of the database backup
public record RaftNodeRemoval(Inspection member, String address, String copy) implements StepPlan {
    @Override
    public boolean changesHosts() {
        return true;
    }

    @Override
    public String key() {
        return "repair.leftover.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(member.member(), address, member.commands().stateDirectory() + "/" + copy);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return List.of(
                Effect.of(Effect.Kind.DATA_CHANGED, Affected.DATABASE, "repair.effect.node"));
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public List<Remark> cautions() {
        return RepairSteps.unverified(member);
    }

    @Override
    public List<Step> steps() {
        return List.of(
                RepairSteps.on(member, "backUp", member.commands().backUpRunning(copy)),
                RepairSteps.on(member, "forget", member.commands().removeRaftNode(address)),
                RepairSteps.step(
                        member.member(),
                        "verify",
                        "",
                        new RepairSteps.Verify(List.of(), Optional.empty())));
    }
}
