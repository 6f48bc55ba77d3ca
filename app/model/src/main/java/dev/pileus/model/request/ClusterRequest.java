package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.model.change.MissingSubject;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.join.token.ClusterFormation;
import dev.pileus.model.join.token.NewCluster;
import dev.pileus.model.members.tokens.TokenRevocation;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;

/// A request to form a cluster, replace the cluster certificate or revoke a join token.
public sealed interface ClusterRequest extends ChangeRequest {
    @Override
    default boolean needsAdministrator() {
        return true;
    }

    /// Makes a standalone server the first member of a cluster. The server then presents a new
    /// certificate, which is passed to [PlanningContext#certificateListener()].
    @JsonTypeName("cluster.form")
    record Form(NewCluster wanted) implements ClusterRequest {
        @Override
        public Entity subject() {
            return new Entity.Cluster(wanted.name());
        }

        @Override
        public ClusterFormation draft(ClusterImage image, PlanningContext context) {
            return new ClusterFormation(wanted, image.server(), context.certificateListener());
        }
    }

    /// Replaces the cluster certificate. The plan is blocked unless the [PlanningContext] has a
    /// `CertificateChange.Client`, which makes the console trust the new certificate. Never prints
    /// the private key.
    ///
    /// @param before the fingerprint of the current cluster certificate
    @JsonTypeName("cluster.replace-certificate")
    record ReplaceCertificate(Fingerprint before, IdentityPem next) implements ClusterRequest {
        /// Validates the new certificate and its key.
        ///
        /// @throws IllegalArgumentException if the certificate or the key is malformed, or they do
        ///   not match
        public ReplaceCertificate {
            var _ = next.identity();
        }

        @Override
        public Entity subject() {
            return new Entity.Console();
        }

        @Override
        public PlannedChange draft(ClusterImage image, PlanningContext context) {
            return context.certificateClient()
                    .<PlannedChange>map(
                            client -> CertificateChange.of(before, next.identity(), image, client))
                    .orElseGet(() -> new MissingSubject(before.shortForm()));
        }
    }

    /// Revokes the join token of a server that has not joined yet.
    @JsonTypeName("cluster.revoke-token")
    record RevokeToken(String name) implements ClusterRequest {
        @Override
        public Entity subject() {
            return new Entity.ExpectedMember(name);
        }

        @Override
        public TokenRevocation draft(ClusterImage image, PlanningContext context) {
            return new TokenRevocation(name, context.commands(image));
        }
    }
}
