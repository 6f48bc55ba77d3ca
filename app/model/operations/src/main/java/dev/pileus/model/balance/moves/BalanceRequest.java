package dev.pileus.model.balance.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.move.ReplicaReadiness;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;

/// Runs proposed moves one at a time. It never searches again, so that what was shown is what runs.
@JsonTypeName("balance")
public record BalanceRequest(List<Move> moves) implements PlanRequest {
    public BalanceRequest {
        moves = List.copyOf(moves);
    }

    /// What a move is for.
    public enum Reason {
        APART,
        ROOM,
        MEMORY;

        Phrase text() {
            return Phrase.of("balance.reason." + name().toLowerCase(Locale.ROOT));
        }
    }

    /// One move.
    ///
    /// @param live whether it is refused if the instance would restart
    public record Move(InstanceKey instance, String from, String to, boolean live, Reason reason) {
        Entity entity() {
            return new Entity.Instance(instance.project(), instance.name());
        }

        Footprint touches(ClusterImage image) {
            return Footprint.of(Right.EDIT, entity())
                    .stopping(image.instancesOf(entity()), one -> one.isUp() && !live)
                    .on(from, to);
        }
    }

    @Override
    public Subject subject() {
        return Entity.of(moves.stream().map(Move::entity).toList()).orElse(new Entity.Console());
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return ReplicaReadiness.of(
                moves.stream().flatMap(one -> image.instance(one.instance).stream()));
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return new Footprint(
                moves.stream()
                        .flatMap(one -> one.touches(facts.image()).touches().stream())
                        .toList());
    }

    @Override
    public PlannedChange draft(PlanFacts facts) {
        return BalancePlan.of(moves, facts);
    }

    @Override
    public boolean plansRemainder() {
        return true;
    }
}
