package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageFiles.InspectedImage;
import dev.pileus.domain.images.ImageOrigins.Origin;
import dev.pileus.domain.instances.rules.DiskLimits;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Imports images from a client, a remote server or an instance. The files are staged in an
/// [ImageUpload], which is deleted if the image is rejected. Thread-safe.
public final class ImageImportService {
    private final Database database;
    private final ThisMember here;
    private final ImageFiles files;
    private final ImageCopies copies;
    private final OperationsService operations;
    private final EventHub events;
    private final InstantSource time;

    public ImageImportService(
            Database database,
            ThisMember here,
            ImageFiles files,
            ImageCopies copies,
            OperationsService operations,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.files = files;
        this.copies = copies;
        this.operations = operations;
        this.events = events;
        this.time = time;
    }

    /// Supplies the files of an image. An exception fails the operation.
    @FunctionalInterface
    public interface Source {
        /// Writes the image's files into the upload.
        ///
        /// @param upload an empty upload
        /// @return the filled upload and the settings for the new image
        Delivery fetch(ImageUpload upload, Progress progress) throws InterruptedException;
    }

    /// The files and settings of an image to import, as received from a client, a remote server or
    /// an instance.
    ///
    /// @param cached whether the image is deleted after a period without use
    /// @param origin the remote source to check for updates, if any
    public record Delivery(
            ImageUpload upload, ImageRequest wish, boolean cached, Optional<Origin> origin) {
        /// Creates the files and settings of an image that has no remote source to check for
        /// updates.
        Delivery(ImageUpload upload, ImageRequest wish, boolean cached) {
            this(upload, wish, cached, Optional.empty());
        }
    }

    /// Creates an empty upload for a client's files. Pass it to [#begin] or [#giveUp].
    public ImageUpload expect() {
        return files.expect();
    }

    /// Deletes an upload that will not be imported.
    public void giveUp(ImageUpload upload) {
        files.giveUp(upload);
    }

    /// Starts an operation that imports a client's upload. The upload is cleaned up in every case.
    public Operation begin(String project, ImageUpload upload, ImageRequest wish) {
        return start(
                upload,
                () ->
                        task(
                                project,
                                upload,
                                "Downloading image",
                                (_, _) -> new Delivery(upload, wish, false),
                                _ -> {}));
    }

    /// Starts an operation that imports an image from a source.
    ///
    /// @param description of the operation
    public Operation begin(String project, String description, Source source) {
        var upload = files.expect();
        return start(upload, () -> task(project, upload, description, source, _ -> {}));
    }

    /// Starts an operation that imports a remote image. It can be cancelled until the download
    /// ends.
    ///
    /// @param imported receives the fingerprint before the operation ends
    Operation beginDownload(String project, Source source, Consumer<String> imported) {
        Source cancellable =
                (upload, progress) -> {
                    try {
                        return source.fetch(upload, progress);
                    } finally {
                        // Refuses cancellation once the download has ended. A download that was
                        // already cancelled then fails as cancelled, not with the error of its
                        // interrupted connection.
                        progress.refuseCancellation();
                    }
                };
        var upload = files.expect();
        return start(
                upload,
                () ->
                        task(project, upload, "Downloading image", cancellable, imported)
                                .canBeCancelled());
    }

    /// Starts a task that takes over an upload, or deletes the upload if the task cannot start.
    private Operation start(ImageUpload upload, Supplier<BackgroundTask> task) {
        try {
            return operations.start(task.get());
        } catch (RuntimeException e) {
            files.giveUp(upload);
            throw e;
        }
    }

    private BackgroundTask task(
            String project,
            ImageUpload upload,
            String description,
            Source source,
            Consumer<String> imported) {
        var owner = database.read(reader -> ImageSelection.owner(reader, project));
        return BackgroundTask.of(
                        description,
                        progress -> imported.accept(importImage(project, upload, source, progress)))
                .in(owner);
    }

    /// Imports an image synchronously, as part of another operation.
    void importImage(String project, Source source, Progress progress) throws InterruptedException {
        importImage(project, files.expect(), source, progress);
    }

    /// Fetches and imports an image, deletes its staging directory, and returns its fingerprint.
    private String importImage(String project, ImageUpload upload, Source source, Progress progress)
            throws InterruptedException {
        try {
            return take(project, source.fetch(upload, progress), progress);
        } finally {
            files.giveUp(upload);
        }
    }

    private String take(String project, Delivery delivery, Progress progress) {
        var wish = delivery.wish();
        var inspected =
                files.inspect(
                        delivery.upload(),
                        text -> progress.put("create_image_from_file_progress", text));
        var fingerprint = inspected.fingerprint();
        if (!wish.fingerprint().isEmpty() && !fingerprint.equals(wish.fingerprint())) {
            throw new ApiException(
                    400,
                    "fingerprints don't match, got %s expected %s"
                            .formatted(fingerprint, wish.fingerprint()));
        }
        var image = image(project, inspected, wish, delivery.cached());
        copies.keep(delivery.upload(), fingerprint, () -> note(project, image, delivery.origin()));
        copies.spread(fingerprint, text -> progress.put("copy_image_progress", text));
        publish(image);
        progress.putAll(
                Map.of("fingerprint", fingerprint, "size", Long.toString(inspected.size())));
        return fingerprint;
    }

    private Image image(
            String project, InspectedImage inspected, ImageRequest wish, boolean cached) {
        var manifest = inspected.manifest();
        var properties = new TreeMap<>(manifest.properties());
        properties.putAll(wish.properties());
        var filename =
                wish.filename().isEmpty()
                        ? inspected.fingerprint() + inspected.suffix()
                        : wish.filename();
        return new Image(
                inspected.fingerprint(),
                inspected.size(),
                filename,
                manifest.architecture(),
                Image.CONTAINER,
                wish.isPublic(),
                wish.autoUpdate(),
                cached,
                properties,
                wish.aliases(),
                List.copyOf(new LinkedHashSet<>(wish.profiles())),
                manifest.createdAt(),
                time.instant(),
                Image.NEVER,
                wish.expiresAt().equals(Image.NEVER) ? manifest.expiresAt() : wish.expiresAt(),
                database.read(reader -> ImageSelection.owner(reader, project)));
    }

    private void note(String project, Image image, Optional<Origin> origin) {
        database.change(reader -> insertion(reader, project, image, origin));
    }

    private Batch insertion(Reader reader, String project, Image image, Optional<Origin> origin) {
        ProjectRoom.require(reader, project);
        var owner = Projects.owner(reader, project, Feature.IMAGES);
        DiskLimits.of(reader, owner).checkImage(image.size());
        var present =
                ImagesRepository.all(reader).stream()
                        .filter(other -> other.fingerprint().equals(image.fingerprint()))
                        .filter(other -> other.image().project().equals(owner.name()))
                        .findFirst();
        if (present.filter(other -> image.cached() || !isSpare(other.image())).isPresent()) {
            throw new ApiException(409, "Image with same fingerprint already exists");
        }
        var profiles = Projects.owner(reader, project, Feature.PROFILES).id();
        ImagesService.requireProfiles(reader, profiles, image.profiles());
        var batch = Batch.builder().add(MembersReader.staying(reader, here.id()));
        present.ifPresent(spare -> batch.add(ImagesRepository.setAside(spare)));
        batch.add(ImagesRepository.insert(owner.id(), image, profiles, here.id()));
        batch.add(ImagesRepository.inheritHolders(owner.id(), image.fingerprint()));
        present.ifPresent(spare -> batch.add(ImagesRepository.delete(spare)));
        origin.ifPresent(
                source -> batch.add(ImageOrigins.follow(owner.id(), image.fingerprint(), source)));
        for (var alias : image.aliases()) {
            ImageAliasesService.checkName(alias.name());
            ImageAliasesService.requireFree(reader, owner.name(), alias.name());
            batch.add(
                    AliasesRepository.insert(
                            owner.name(), image.fingerprint(), alias.name(), alias.description()));
        }
        return batch.build();
    }

    /// Returns whether the image is only cached and has no aliases, so that an explicit import of
    /// the same image may replace it.
    private static boolean isSpare(Image image) {
        return image.cached() && image.aliases().isEmpty();
    }

    private void publish(Image image) {
        events.publish(ImagesService.event("image-created", image));
        for (var alias : image.aliases()) {
            events.publish(
                    ImageAliasesService.event(
                            "image-alias-created", image.project(), alias.name()));
        }
    }
}
