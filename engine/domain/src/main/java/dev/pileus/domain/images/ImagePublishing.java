package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.caller.CompressionLimits;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.storage.OpenSnapshot;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;

/// Creates images from stopped instances and from snapshots, on the instance's member. Thread-safe.
public final class ImagePublishing {
    private static final String OF_IMAGE = "image.";

    private final Database database;
    private final InstancesService instances;
    private final Containers containers;
    private final InstanceVolumes volumes;
    private final KeyedLocks work;
    private final ImageFiles files;
    private final ImageImportService intake;
    private final ConfigValues settings;
    private final InstantSource time;
    private final CompressionLimits compressors = new CompressionLimits();

    /// Creates the service.
    ///
    /// @param settings the cluster's configuration
    public ImagePublishing(
            Database database,
            InstancesService instances,
            Containers containers,
            InstanceVolumes volumes,
            KeyedLocks work,
            ImageFiles files,
            ImageImportService intake,
            ConfigValues settings,
            InstantSource time) {
        this.database = database;
        this.instances = instances;
        this.containers = containers;
        this.volumes = volumes;
        this.work = work;
        this.files = files;
        this.intake = intake;
        this.settings = settings;
        this.time = time;
    }

    /// Returns the instance that the request names, directly or through one of its snapshots.
    ///
    /// @throws ApiException 404 if it does not exist
    public StoredInstance source(String project, NewImage wanted) {
        return instances.find(project, wanted.source().name().split("/", 2)[0]);
    }

    public boolean isHere(StoredInstance instance) {
        return instances.isHere(instance);
    }

    /// Starts an operation that publishes a local instance or one of its snapshots as an image.
    ///
    /// @throws ApiException 400 if the source is a running instance, 404 if it is a missing
    ///   snapshot, 403 if the compression exceeds the [CompressionLimits]
    public Operation publish(StoredInstance instance, NewImage wanted) {
        var source = wanted.source().name();
        requirePublishable(instance, source);
        var algorithm =
                CompressionLimits.choose(
                        wanted.compressionAlgorithm(),
                        ImageSettings.of(database, settings, instance.project()).compression());
        var manifest =
                new ImageManifest(
                        instance.own().architecture(),
                        time.instant(),
                        wanted.expiresAt(),
                        properties(instance, wanted));
        return intake.begin(
                instance.project(),
                "Publishing image",
                (upload, progress) -> {
                    progress.put("create_image_from_container_pack_progress", "Packing the image");
                    try (var _ = compressors.acquire()) {
                        work.<RuntimeException>alone(
                                instance.id(),
                                _ -> {
                                    try (var folder = open(instances.latest(instance), source)) {
                                        files.pack(folder.path(), manifest, algorithm, upload);
                                    }
                                });
                    }
                    return new ImageImportService.Delivery(upload, ImageRequest.of(wanted), false);
                });
    }

    /// Mounts the stopped instance, or opens its snapshot, whose files are packed into the image.
    private OpenSnapshot open(StoredInstance instance, String name) {
        requirePublishable(instance, name);
        var slash = name.indexOf('/');
        return slash < 0
                ? volumes.mount(instance)::folder
                : volumes.of(instance).openSnapshot(name.substring(slash + 1));
    }

    /// Checks that the files cannot change: an instance must be stopped, and a snapshot must exist.
    private void requirePublishable(StoredInstance instance, String name) {
        var slash = name.indexOf('/');
        if (slash < 0) {
            if (containers.power(instance.handle()).isUp()) {
                throw new ApiException(400, "Cannot publish a running instance as an image");
            }
        } else if (name.startsWith(".", slash + 1)
                || !volumes.of(instance).snapshots().contains(name.substring(slash + 1))) {
            throw new ApiException(404, "Instance snapshot not found");
        }
    }

    /// Returns the properties from the instance's `image.*` keys, overridden by the requested ones.
    private static Map<String, String> properties(StoredInstance instance, NewImage wanted) {
        var properties = new TreeMap<String, String>();
        instance.own()
                .config()
                .forEach((key, value) -> {
                    if (key.startsWith(OF_IMAGE)) {
                        properties.put(key.substring(OF_IMAGE.length()), value);
                    }
                });
        properties.putAll(wanted.properties());
        return properties;
    }
}
