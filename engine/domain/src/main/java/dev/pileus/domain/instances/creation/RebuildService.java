package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.ImageTemplates;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.ImageSource.BaseImage;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.ProjectRoom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Replaces the root file system of a stopped instance on this member with an image or with
/// nothing. Configuration, devices and snapshots stay. The old files are deleted last, so a failure
/// loses nothing. Thread-safe.
public final class RebuildService {
    private static final String BASE_IMAGE = "volatile.base_image";
    private static final String PROPERTY = "image.";

    private final Database database;
    private final OperationsService operations;
    private final EventHub events;
    private final KeyedLocks work;
    private final InstanceRunner power;
    private final ImageSource images;
    private final RootVolumeFiller filler;

    public RebuildService(
            Database database,
            OperationsService operations,
            EventHub events,
            KeyedLocks work,
            InstanceRunner power,
            ImageSource images,
            RootVolumeFiller filler) {
        this.database = database;
        this.operations = operations;
        this.events = events;
        this.work = work;
        this.power = power;
        this.images = images;
        this.filler = filler;
    }

    /// Starts an operation that rebuilds the instance.
    ///
    /// @param source of type `image` or `none`
    /// @throws ApiException 400 if the instance is running or protected or the source does not fit,
    ///   404 if there is no such local image
    public Operation rebuilding(StoredInstance instance, InstanceSource source) {
        if (!source.type().equals("image") && !source.type().equals("none")) {
            throw new ApiException(400, "Unknown source type \"%s\"".formatted(source.type()));
        }
        requireReplaceable(instance);
        if (!source.isElsewhere()) {
            var _ = image(instance, source);
        }
        return operations.start(
                BackgroundTask.of(
                                "Rebuilding instance",
                                progress -> {
                                    var local =
                                            source.isElsewhere()
                                                    ? images.fetch(
                                                            instance.project(),
                                                            source,
                                                            List.of(instance.own().architecture()),
                                                            progress)
                                                    : source;
                                    work.alone(
                                            instance.id(),
                                            held -> rebuild(held, instance, local, progress));
                                })
                        .in(instance.project())
                        .about("instances", instance.url()));
    }

    private void rebuild(Held held, StoredInstance which, InstanceSource source, Progress progress)
            throws InterruptedException {
        var instance = database.readLatest(reader -> Instances.latest(reader, which));
        requireReplaceable(instance);
        var image = image(instance, source);
        var keys = keys(instance, image);
        var former = new TreeMap<>(keys);
        former.replaceAll((key, _) -> instance.ownSetting(key));
        try {
            var use = filler.stage(instance, image, progress);
            // Stores the new image keys before committing the staged volume: if the daemon dies in
            // between, the old files are still in place.
            database.change(reader -> {
                ProjectRoom.require(reader, instance.project());
                return Batch.builder()
                        .add(InstanceStatements.set(Instances.latest(reader, instance), keys))
                        .add(use)
                        .build();
            });
            filler.commit(held, instance);
        } catch (RuntimeException | InterruptedException e) {
            try {
                filler.discard(instance);
                set(instance, former);
            } catch (RuntimeException uncertain) {
                e.addSuppressed(uncertain);
            }
            throw e;
        }
        filler.swap(instance);
        events.publish(instance.event("instance-updated"));
    }

    private void requireReplaceable(StoredInstance instance) {
        if (!instance.whole()) {
            throw new ApiException(400, "The instance is not complete");
        }
        if (power.power(instance).isUp()) {
            throw new ApiException(400, "Instance must be stopped to be rebuilt");
        }
        instance.requireUnprotected();
    }

    private Optional<BaseImage> image(StoredInstance instance, InstanceSource source) {
        if (source.type().equals("none")) {
            return Optional.empty();
        }
        var image =
                database.readLatest(reader -> images.find(reader, instance.project(), source))
                        .orElseThrow(() -> InstanceDraftFactory.unknownImage(source));
        if (!image.type().equals(instance.type())) {
            throw new ApiException(400, "The image is not one of a container");
        }
        if (!image.architecture().equals(instance.own().architecture())) {
            throw new ApiException(
                    400,
                    "The image is for %s, the instance for %s"
                            .formatted(image.architecture(), instance.own().architecture()));
        }
        return Optional.of(image);
    }

    /// Returns the `image.*` and `volatile.*` keys to set for a rebuild. The old image's properties
    /// get empty values, which removes them.
    private static Map<String, String> keys(StoredInstance instance, Optional<BaseImage> image) {
        var keys = new TreeMap<String, String>();
        instance.own().config().keySet().stream()
                .filter(key -> key.startsWith(PROPERTY))
                .forEach(key -> keys.put(key, ""));
        image.map(BaseImage::properties)
                .orElse(Map.of())
                .forEach((key, value) -> keys.put(PROPERTY + key, value));
        keys.put(BASE_IMAGE, image.map(BaseImage::fingerprint).orElse(""));
        keys.put(ImageTemplates.DUE, ImageTemplates.CREATE);
        return keys;
    }

    private void set(StoredInstance instance, Map<String, String> keys) {
        database.change(reader -> InstanceStatements.set(Instances.latest(reader, instance), keys));
    }
}
