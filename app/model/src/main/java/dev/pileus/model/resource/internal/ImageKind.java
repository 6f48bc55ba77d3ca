package dev.pileus.model.resource.internal;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.store.ClientSource;
import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An image, which can be deleted while instances made from it exist.
public final class ImageKind implements EntityKind<Entity.Image, Image, ImageUpdate> {
    ImageKind() {}

    @Override
    public Descriptor<Entity.Image, ImageUpdate> descriptor() {
        return new Descriptor<>(
                Entity.Image.class,
                ImageUpdate.class,
                "image",
                "images",
                "image",
                UnreadPart.Part.IMAGES,
                "features.images");
    }

    @Override
    public Entity.Image subject(Image image) {
        return new Entity.Image(image.project(), image.fingerprint());
    }

    @Override
    public ImageUpdate writable(Image image) {
        return image.writable();
    }

    @Override
    public List<Image> in(ClusterDefinitions definitions) {
        return definitions.images();
    }

    @Override
    public List<Image> list(ServerApi server) {
        return new ClientSource(server).images();
    }

    @Override
    public Versioned<Image> get(ServerApi server, Entity.Image subject) {
        return server.images().get(subject.project(), subject.fingerprint());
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
}
