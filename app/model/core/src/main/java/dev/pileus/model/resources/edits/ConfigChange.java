package dev.pileus.model.resources.edits;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.resources.BridgeSubnets;
import dev.pileus.model.resources.EditableInstance;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Remark;
import java.util.List;

/// Replaces the writable fields of a member, instance, pool, network, profile, project or image, as
/// the YAML editor does. The server answers 412 if the ETag is outdated.
public sealed interface ConfigChange extends PlanRequest {
    @Override
    Entity subject();

    @Override
    default List<Need<?>> needs(ClusterImage image) {
        return List.of();
    }

    @Override
    default Footprint touches(PlanFacts facts) {
        return Footprint.of(Right.EDIT, subject());
    }

    @Override
    default PlannedChange draft(PlanFacts facts) {
        return plainWrite();
    }

    @Override
    default boolean plansRemainder() {
        return false;
    }

    /// Returns the plan that only writes, and shows no effect on instances.
    default ConfigSave plainWrite() {
        return new ConfigSave(subject().name(), new ConfigWrite(this), List.of());
    }

    /// Replaces a member's writable fields. Fails if that would change its roles, which needs the
    /// plan of a member edit.
    @JsonTypeName("config.of-member")
    record OfMember(Entity.Member subject, MemberUpdate update, String etag)
            implements ConfigChange {
        @Override
        public Footprint touches(PlanFacts facts) {
            return Footprint.of(Right.EDIT, subject).on(subject.name());
        }
    }

    @JsonTypeName("config.of-instance")
    record OfInstance(Entity.Instance subject, InstanceUpdate update, String etag)
            implements ConfigChange {
        /// Refuses YAML that would restore a snapshot, which silently loses data.
        @Override
        public ConfigSave plainWrite() {
            return new ConfigSave(
                    subject.name(),
                    new ConfigWrite(this),
                    update.restore().isEmpty()
                            ? List.of()
                            : List.of(Remark.danger("config.plan.restores")));
        }

        @Override
        public PlannedChange draft(PlanFacts facts) {
            if (!update.restore().isEmpty()) {
                return plainWrite();
            }
            return SharedEdit.of(new EditableInstance(), subject, update, etag, facts.image())
                    .map(PlannedChange.class::cast)
                    .orElseGet(this::plainWrite);
        }
    }

    @JsonTypeName("config.of-pool")
    record OfPool(Entity.StoragePool subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public PlannedChange draft(PlanFacts facts) {
            return SharedEdit.of(ResourceKinds.POOL, subject, update, etag, facts.image())
                    .map(PlannedChange.class::cast)
                    .orElseGet(this::plainWrite);
        }
    }

    @JsonTypeName("config.of-network")
    record OfNetwork(Entity.Network subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public PlannedChange draft(PlanFacts facts) {
            var clash = BridgeSubnets.clashOfEdit(subject, update.config(), facts.image());
            if (clash.isPresent()) {
                return RefusedPlan.of(plainWrite(), clash.get());
            }
            return SharedEdit.of(ResourceKinds.NETWORK, subject, update, etag, facts.image())
                    .map(PlannedChange.class::cast)
                    .orElseGet(this::plainWrite);
        }
    }

    @JsonTypeName("config.of-profile")
    record OfProfile(Entity.Profile subject, ProfileUpdate update, String etag)
            implements ConfigChange {
        @Override
        public PlannedChange draft(PlanFacts facts) {
            return SharedEdit.of(ResourceKinds.PROFILE, subject, update, etag, facts.image())
                    .map(PlannedChange.class::cast)
                    .orElseGet(this::plainWrite);
        }
    }

    @JsonTypeName("config.of-project")
    record OfProject(Entity.Project subject, ConfigUpdate update, String etag)
            implements ConfigChange {}

    @JsonTypeName("config.of-image")
    record OfImage(Entity.Image subject, ImageUpdate update, String etag) implements ConfigChange {}
}
