package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Decision;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.images.ImageFiles.ImageFile;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.ProjectContents;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Manages images (contract 17). Methods take the request's project and resolve the project that
/// owns its images. Errors are thrown as [ApiException]. Thread-safe.
///
/// Instance creation finds its image through [ImageProvider], which then calls [#unpack] on the
/// instance's member.
public final class ImagesService {
    private final Database database;
    private final ImageFiles files;
    private final ImageCopies copies;
    private final OperationsService operations;
    private final EventHub events;
    private final InstantSource time;

    public ImagesService(
            Database database,
            ImageFiles files,
            ImageCopies copies,
            OperationsService operations,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.files = files;
        this.copies = copies;
        this.operations = operations;
        this.events = events;
        this.time = time;
    }

    /// Returns the images visible in a project, in insertion order.
    public List<Image> list(String project) {
        return database.read(reader ->
                ImageSelection.in(reader, project).stream().map(StoredImage::image).toList());
    }

    /// Returns the images of all projects.
    public List<Image> listAll() {
        return database.read(
                reader -> ImagesRepository.all(reader).stream().map(StoredImage::image).toList());
    }

    public boolean isProject(String name) {
        return database.read(reader -> Projects.find(reader, name).isPresent());
    }

    /// Returns the name of the project that owns the images visible in a project.
    public String owner(String project) {
        return database.read(reader -> ImageSelection.owner(reader, project));
    }

    /// Returns an image by fingerprint.
    ///
    /// @param prefix the fingerprint or a unique prefix of it
    /// @throws ApiException 404 if no image matches, 400 if several do
    public Image get(String project, String prefix) {
        return database.read(reader -> ImageSelection.known(reader, project, prefix).image());
    }

    /// Returns whether an image is visible in a project.
    ///
    /// @param fingerprint the full fingerprint
    boolean has(String project, String fingerprint) {
        return database.readLatest(reader ->
                ImageSelection.find(ImageSelection.in(reader, project), fingerprint).isPresent());
    }

    /// Unpacks an image into an empty folder of this host: `metadata.yaml`, `templates` if there
    /// are any, and `rootfs`, with owners and modes as they are in the image. A member without the
    /// image fetches it from another one first. What is in the folder after a failure is for the
    /// caller to remove.
    ///
    /// @param fingerprint the full fingerprint, as returned by [#get]
    public void unpack(String fingerprint, Path folder) {
        copies.requireHere(fingerprint);
        files.unpack(fingerprint, folder);
        database.change(reader -> use(fingerprint));
    }

    Batch use(String fingerprint) {
        return ImagesRepository.used(fingerprint, time.instant());
    }

    /// Returns an image's local files, fetching them from another member if needed.
    ///
    /// @param fingerprint the full fingerprint
    public List<ImageFile> files(String fingerprint) {
        copies.requireHere(fingerprint);
        return files.files(fingerprint);
    }

    /// Publishes the `image-retrieved` event after an export.
    public void tellRetrieved(Image image) {
        events.publish(event("image-retrieved", image));
    }

    /// Updates an image's properties, profiles, expiry date, and public and auto-update flags.
    ///
    /// @param edit may throw to reject the update; runs again after a conflicting write
    /// @throws ApiException 404 if the image or a profile does not exist, 400 if auto-update is
    ///   enabled for an image without an update source
    public void update(String project, String prefix, UnaryOperator<ImageUpdate> edit) {
        var changed =
                database.decide(reader -> {
                    var image = ImageSelection.known(reader, project, prefix);
                    var wanted = edit.apply(image.image().writable());
                    if (wanted.autoUpdate()
                            && !image.image().autoUpdate()
                            && ImageOrigins.followed(reader, image).isEmpty()) {
                        throw notFollowed();
                    }
                    var profiles = Projects.owner(reader, project, Feature.PROFILES).id();
                    requireProfiles(reader, profiles, wanted.profiles());
                    ProjectRoom.require(reader, image.image().project());
                    return new Decision<>(
                            ImagesRepository.update(image, unique(wanted), profiles),
                            image.image());
                });
        events.publish(event("image-updated", changed));
    }

    static ApiException notFollowed() {
        return new ApiException(
                400,
                "Only public images that were copied by an alias can be updated automatically");
    }

    /// Replaces an image with a newer one, which takes over its current aliases and, if it was only
    /// cached, its settings such as the public flag.
    ///
    /// @param newer the full fingerprint of the newer image
    /// @throws ApiException 409 if an import has replaced the image meanwhile
    void replace(StoredImage before, String newer) {
        var gone =
                database.decide(reader -> {
                    var project = before.image().project();
                    var image = ImageSelection.known(reader, project, before.fingerprint());
                    if (image.id() != before.id()) {
                        throw new ApiException(
                                409, "The image was imported again during its update");
                    }
                    var next = ImageSelection.known(reader, project, newer);
                    var batch = Batch.builder();
                    if (next.image().cached()) {
                        var profiles = Projects.owner(reader, project, Feature.PROFILES).id();
                        batch.add(
                                        ImagesRepository.update(
                                                next,
                                                mergeSettings(image.image(), next.image()),
                                                profiles))
                                .add(ImagesRepository.succeed(image, next))
                                .add(ImageOrigins.inherit(image, next));
                    }
                    AliasesRepository.all(reader, project).stream()
                            .filter(alias -> alias.alias().target().equals(image.fingerprint()))
                            .forEach(alias ->
                                    batch.add(
                                            AliasesRepository.update(
                                                    alias, next, alias.alias().description())));
                    return new Decision<>(batch.add(ImagesRepository.delete(image)).build(), image);
                });
        finishDeletion(gone);
    }

    /// Merges the old image's settings with the new image's properties and expiry, which take
    /// precedence. Drops the old `requirements.*` properties, since they describe only that build.
    private static ImageUpdate mergeSettings(Image old, Image next) {
        var properties = new TreeMap<>(old.properties());
        properties.keySet().removeIf(key -> key.startsWith("requirements."));
        properties.putAll(next.properties());
        return new ImageUpdate(
                old.autoUpdate(),
                properties,
                old.isPublic(),
                next.expiresAt().equals(Image.NEVER) ? old.expiresAt() : next.expiresAt(),
                old.profiles());
    }

    private static ImageUpdate unique(ImageUpdate wanted) {
        return new ImageUpdate(
                wanted.autoUpdate(),
                wanted.properties(),
                wanted.isPublic(),
                wanted.expiresAt(),
                List.copyOf(new LinkedHashSet<>(wanted.profiles())));
    }

    /// Starts an operation that deletes an image and its files on all members.
    ///
    /// @throws ApiException 404 if no image matches, 400 if several do
    public Operation delete(String project, String prefix) {
        var image =
                database.readLatest(reader ->
                        ImageSelection.find(ImageSelection.in(reader, project), prefix)
                                .orElseThrow(() -> new ApiException(404, "Image not found"))
                                .image());
        return startDeletion(image, () -> delete(project, image));
    }

    /// Starts an operation that deletes an image if it has expired. The operation keeps an image
    /// that has been used or imported meanwhile.
    void deleteUnused(Image image, Predicate<Image> expired) {
        if (expired.test(image)) {
            startDeletion(image, () -> deleteIfStill(image, expired));
        }
    }

    private Operation startDeletion(Image image, Runnable deletion) {
        return operations.start(
                BackgroundTask.of("Deleting image", progress -> deletion.run())
                        .in(image.project())
                        .about("images", url(image)));
    }

    private void deleteIfStill(Image wanted, Predicate<Image> expired) {
        var gone =
                database.decide(reader -> {
                    var image =
                            ImageSelection.find(
                                            ImageSelection.in(reader, wanted.project()),
                                            wanted.fingerprint())
                                    .filter(now -> expired.test(now.image()));
                    return new Decision<>(
                            image.map(ImagesRepository::deleteUnused).orElse(Batch.empty()), image);
                });
        gone.ifPresent(this::finishDeletion);
    }

    private void finishDeletion(StoredImage gone) {
        copies.forgetEverywhere(gone);
        events.publish(event("image-deleted", gone.image()));
    }

    /// Deletes an image and its files on all members synchronously.
    public void delete(String project, Image wanted) {
        var gone =
                database.decide(reader -> {
                    var image = ImageSelection.known(reader, project, wanted.fingerprint());
                    return new Decision<>(ImagesRepository.delete(image), image);
                });
        finishDeletion(gone);
    }

    /// Throws 404 unless all the named profiles exist.
    ///
    /// @param owner the row ID of the project that owns the profiles
    static void requireProfiles(Reader reader, long owner, List<String> names) {
        for (var name : names) {
            if (reader.select(
                            "SELECT id FROM profiles WHERE project_id = ? AND name = ?",
                            owner,
                            name)
                    .isEmpty()) {
                throw new ApiException(404, "Profile not found");
            }
        }
    }

    static String url(Image image) {
        return Urls.in(image.project(), "images", image.fingerprint());
    }

    static LifecycleEvent event(String action, Image image) {
        return LifecycleEvent.of(action, url(image)).in(image.project());
    }

    /// Reports the images that a project owns.
    public static final class ProjectImages implements ProjectContents {
        @Override
        public List<String> urls(Reader reader, StoredProject project) {
            return ImagesRepository.all(reader).stream()
                    .filter(image -> image.image().project().equals(project.name()))
                    .map(image -> ImagesService.url(image.image()))
                    .toList();
        }
    }
}
