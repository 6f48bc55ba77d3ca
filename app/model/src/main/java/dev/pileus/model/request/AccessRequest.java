package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.settings.access.ClientRestriction;
import dev.pileus.model.settings.access.ClientRevocation;
import dev.pileus.model.settings.access.ClientScope;
import dev.pileus.model.settings.access.TrustTokenPlan;
import dev.pileus.model.settings.access.TrustTokenRevocation;

/// A change of which clients the cluster trusts, and with which projects.
public sealed interface AccessRequest extends ChangeRequest {

    @Override
    default boolean needsAdministrator() {
        return true;
    }

    /// Issues a token with which one client becomes trusted under this name.
    @JsonTypeName("access.issue-token")
    record IssueToken(String name, ClientScope scope) implements AccessRequest {

        @Override
        public Entity subject() {
            return new Entity.Certificate(name);
        }

        @Override
        public TrustTokenPlan draft(ClusterImage image, PlanningContext context) {
            return TrustTokenPlan.of(image, name, scope, context.commands(image));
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
        public TrustTokenRevocation draft(ClusterImage image, PlanningContext context) {
            return TrustTokenRevocation.of(image, operation, name, context.commands(image));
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
        public ClientRestriction draft(ClusterImage image, PlanningContext context) {
            return ClientRestriction.of(
                    image,
                    new ClientRestriction.Change(fingerprint, before, after),
                    context.commands(image));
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
        public ClientRevocation draft(ClusterImage image, PlanningContext context) {
            return ClientRevocation.of(image, fingerprint, context.commands(image));
        }
    }
}
