package dev.pileus.model.request;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.config.ConfigSave;
import dev.pileus.model.edits.internal.SharedConfig;
import dev.pileus.model.edits.internal.SharedEdit;
import dev.pileus.model.edits.internal.SharedNetwork;
import dev.pileus.model.edits.internal.SharedPool;
import dev.pileus.model.edits.internal.SharedProfile;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;

/// Replaces the writable fields of a member, instance, pool, network, profile, project or image, as
/// the YAML editor does. The server answers 412 if the ETag is outdated.
public sealed interface ConfigChange extends ChangeRequest {
    /// Plans the update. If instances use the profile, network or pool, the plan shows the
    /// difference and the effect on them, needs a review, and offers an undo.
    @Override
    default PlannedChange plan(ClusterImage image, PlanningContext context) {
        Optional<SharedEdit> shared =
                switch (this) {
                    case OfProfile(var subject, var update, var etag) ->
                            SharedEdit.of(
                                    new SharedProfile(subject),
                                    SharedConfig.of(update),
                                    etag,
                                    image);
                    case OfNetwork(var subject, var update, var etag) ->
                            SharedEdit.of(
                                    new SharedNetwork(subject),
                                    SharedConfig.of(update),
                                    etag,
                                    image);
                    case OfPool(var subject, var update, var etag) ->
                            SharedEdit.of(
                                    new SharedPool(subject), SharedConfig.of(update), etag, image);
                    case OfMember _, OfInstance _, OfProject _, OfImage _ -> Optional.empty();
                };
        return shared.isEmpty() || (needsAdministrator() && image.isRestricted())
                ? ChangeRequest.super.plan(image, context)
                : shared.get();
    }

    /// Plans the write. The plan is blocked if an instance's YAML would restore a snapshot, which
    /// silently loses data.
    @Override
    default ConfigSave draft(ClusterImage image, PlanningContext context) {
        var restores =
                this instanceof OfInstance instance && !instance.update().restore().isEmpty();
        return new ConfigSave(
                subject().name(),
                new ConfigWrite(this),
                restores
                        ? List.of(new Remark(Tone.DANGER, Phrase.of("config.plan.restores")))
                        : List.of());
    }

    /// Replaces a member's writable fields. Fails if that would change its roles, which needs a
    /// [MemberRequest.Edit].
    record OfMember(Entity.Member subject, MemberUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    record OfInstance(Entity.Instance subject, InstanceUpdate update, String etag)
            implements ConfigChange {}

    record OfPool(Entity.StoragePool subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    record OfNetwork(Entity.Network subject, ConfigUpdate update, String etag)
            implements ConfigChange {}

    record OfProfile(Entity.Profile subject, ProfileUpdate update, String etag)
            implements ConfigChange {}

    record OfProject(Entity.Project subject, ConfigUpdate update, String etag)
            implements ConfigChange {
        @Override
        public boolean needsAdministrator() {
            return true;
        }
    }

    record OfImage(Entity.Image subject, ImageUpdate update, String etag) implements ConfigChange {}
}
