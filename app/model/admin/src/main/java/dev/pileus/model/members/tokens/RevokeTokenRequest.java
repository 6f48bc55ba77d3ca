package dev.pileus.model.members.tokens;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;

/// Revokes the join token of a server that has not joined yet.
@JsonTypeName("cluster.revoke-token")
public record RevokeTokenRequest(String name) implements PlanRequest {
    @Override
    public Entity subject() {
        return new Entity.ExpectedMember(name);
    }

    @Override
    public List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    public Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.ADMINISTER, subject());
    }

    @Override
    public TokenRevocation draft(PlanFacts facts) {
        return new TokenRevocation(name, facts.commands());
    }

    @Override
    public boolean plansRemainder() {
        return false;
    }
}
