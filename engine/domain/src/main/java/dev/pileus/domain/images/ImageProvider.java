package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.InstanceSource;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.creation.ImageSource;
import dev.pileus.domain.instances.creation.ImageSource.BaseImage;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Provides local and remote images for instance creation.
public final class ImageProvider implements ImageSource {
    private final ImagesService images;
    private final ImageCache cache;

    public ImageProvider(ImagesService images, ImageCache cache) {
        this.images = images;
        this.cache = cache;
    }

    @Override
    public InstanceSource fetch(
            String project, InstanceSource wanted, List<String> architectures, Progress progress)
            throws InterruptedException {
        var fingerprint = cache.provide(project, wanted.image(), architectures, progress);
        var architecture = images.get(project, fingerprint).architecture();
        if (!architectures.isEmpty() && !architectures.contains(architecture)) {
            throw new ApiException(
                    400,
                    "The image is for %s, but the instance can only run as %s"
                            .formatted(architecture, String.join(", ", architectures)));
        }
        return InstanceSource.fingerprint(fingerprint);
    }

    @Override
    public String defaultArchitecture(Reader reader, String project) {
        return cache.defaultArchitecture(reader, project);
    }

    @Override
    public Optional<BaseImage> find(Reader reader, String project, InstanceSource wanted) {
        var seen = ImageSelection.in(reader, project);
        if (!wanted.fingerprint().isEmpty()) {
            return ImageSelection.find(seen, wanted.fingerprint()).map(ImageProvider::base);
        }
        if (!wanted.alias().isEmpty()) {
            var owner = ImageSelection.owner(reader, project);
            return AliasesRepository.find(reader, owner, wanted.alias())
                    .flatMap(alias -> ImageSelection.find(seen, alias.alias().target()))
                    .or(() -> ImageSelection.find(seen, wanted.alias()))
                    .map(ImageProvider::base);
        }
        return newest(seen, wanted.properties()).map(ImageProvider::base);
    }

    private static Optional<StoredImage> newest(
            List<StoredImage> seen, Map<String, String> properties) {
        if (properties.isEmpty()) {
            throw new ApiException(
                    400, "Must specify one of alias, fingerprint or properties for an image");
        }
        return seen.stream()
                // Excludes cached images from the search by properties: any client that creates
                // instances can cache an image with arbitrary properties.
                .filter(image -> !image.image().cached())
                .filter(image ->
                        image.image().properties().entrySet().containsAll(properties.entrySet()))
                .max(Comparator.comparing(image -> image.image().uploadedAt()));
    }

    private static BaseImage base(StoredImage stored) {
        var image = stored.image();
        return new BaseImage(
                image.fingerprint(),
                image.architecture(),
                Image.CONTAINER,
                image.properties(),
                image.profiles());
    }

    @Override
    public Batch use(String fingerprint) {
        return images.use(fingerprint);
    }

    @Override
    public void unpack(String project, BaseImage image, Path folder, Progress progress) {
        progress.put("create_instance_from_image_unpack_progress", "Unpacking image");
        images.unpack(image.fingerprint(), folder);
    }
}
