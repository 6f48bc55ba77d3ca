package dev.pileus.model.request;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.resources.edits.ConfigSave;
import dev.pileus.model.text.Remark;
import java.util.List;

/// Replaces the writable fields of a member, instance, pool, network, profile, project or image, as
/// the YAML editor does. The server answers 412 if the ETag is outdated.
public sealed interface ConfigChange extends ChangeRequest {
    /// Plans the update. The plan is blocked if an instance's YAML would restore a snapshot, which
    /// silently loses data.
    @Override
    default ConfigSave draft(ClusterImage image, PlanningContext context) {
        var restores =
                this instanceof OfInstance instance && !instance.update().restore().isEmpty();
        return new ConfigSave(
                subject().name(),
                new ConfigWrite(this),
                restores ? List.of(Remark.danger("config.plan.restores")) : List.of());
    }

    /// Replaces a member's writable fields. Fails if that would change its roles, which needs a
    /// [MemberRequest.Edit].
    @JsonTypeName("config.of-member")
    record OfMember(Entity.Member subject, MemberUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    @JsonTypeName("config.of-instance")
    record OfInstance(Entity.Instance subject, InstanceUpdate update, String etag)
            implements ConfigChange {}

    @JsonTypeName("config.of-pool")
    record OfPool(Entity.StoragePool subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    @JsonTypeName("config.of-network")
    record OfNetwork(Entity.Network subject, ConfigUpdate update, String etag)
            implements ConfigChange {}

    @JsonTypeName("config.of-profile")
    record OfProfile(Entity.Profile subject, ProfileUpdate update, String etag)
            implements ConfigChange {}

    @JsonTypeName("config.of-project")
    record OfProject(Entity.Project subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    @JsonTypeName("config.of-image")
    record OfImage(Entity.Image subject, ImageUpdate update, String etag) implements ConfigChange {}
}
