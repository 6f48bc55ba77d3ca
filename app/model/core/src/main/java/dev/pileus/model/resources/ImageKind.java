package dev.pileus.model.resources;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.live.ClientSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An image, which can be deleted while instances made from it exist.
public final class ImageKind extends EntityKind<Entity.Image, Image, ImageUpdate> {
    ImageKind() {
        super(
                new Descriptor<>(
                        Entity.Image.class,
                        ImageUpdate.class,
                        "image",
                        "images",
                        "image",
                        UnreadPart.Part.IMAGES,
                        "features.images"),
                Image.class,
                Image::writable,
                ClusterDefinitions::images,
                ClientSource::images);
    }

    @Override
    public Entity.Image subject(Image image) {
        return new Entity.Image(image.project(), image.fingerprint());
    }

    @Override
    public List<String> path(Entity.Image subject) {
        return List.of(descriptor().collection(), subject.fingerprint());
    }

    @Override
    public void update(ServerApi server, Entity.Image subject, ImageUpdate update, String etag) {
        server.images().update(subject.project(), subject.fingerprint(), update, etag);
    }

    @Override
    public void delete(ServerApi server, Entity.Image subject) {
        server.images().delete(subject.project(), subject.fingerprint());
    }

    @Override
    public List<String> usedBy(Image image) {
        return List.of();
    }

    @Override
    public Optional<Function<Image, SharedConfig>> history() {
        return Optional.empty();
    }

    @Override
    public List<Effect> effectsOfDeletion(Subject subject, ClusterImage image) {
        return List.of(Effect.deleted(Affected.Type.IMAGE.named(subject.name())));
    }
}
