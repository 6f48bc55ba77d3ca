package dev.pileus.model.settings.access;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;

/// A change of which clients the cluster trusts, and with which projects.
public sealed interface AccessRequest extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Issues a token with which one client becomes trusted under this name.
    @JsonTypeName("access.issue-token")
    record IssueToken(String name, ClientScope scope) implements AccessRequest {

        @Override
        public Entity subject() {
            return new Entity.Certificate(name);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.CREATE, subject());
        }

        @Override
        public TrustTokenPlan draft(PlanFacts facts) {
            return TrustTokenPlan.of(facts.image(), name, scope, facts.commands());
        }
    }

    /// Revokes an unused trust token.
    ///
    /// @param operation the id of the operation that holds the token
    @JsonTypeName("access.revoke-trust-token")
    record RevokeTrustToken(String operation, String name) implements AccessRequest {

        @Override
        public Entity subject() {
            return new Entity.Operation(operation);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.ADMINISTER, subject());
        }

        @Override
        public TrustTokenRevocation draft(PlanFacts facts) {
            return TrustTokenRevocation.of(facts.image(), operation, name, facts.commands());
        }
    }

    /// Changes the projects that a trusted client may use, unless its current scope differs from
    /// `before`.
    @JsonTypeName("access.restrict-client")
    record RestrictClient(String fingerprint, ClientScope before, ClientScope after)
            implements AccessRequest {

        @Override
        public Entity subject() {
            return new Entity.Certificate(fingerprint);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject());
        }

        @Override
        public ClientRestriction draft(PlanFacts facts) {
            return ClientRestriction.of(
                    facts.image(),
                    new ClientRestriction.Change(fingerprint, before, after),
                    facts.commands());
        }
    }

    /// Removes a client from the trust store. The certificates of servers are refused.
    @JsonTypeName("access.revoke-client")
    record RevokeClient(String fingerprint) implements AccessRequest {

        @Override
        public Entity subject() {
            return new Entity.Certificate(fingerprint);
        }

        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.DELETE, subject());
        }

        @Override
        public ClientRevocation draft(PlanFacts facts) {
            return ClientRevocation.of(facts.image(), fingerprint, facts.commands());
        }
    }
}
