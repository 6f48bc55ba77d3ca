package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageImportService.Delivery;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.projects.StoredProject;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Downloads images from remote servers, for an explicit copy or as a cached image for instance
/// creation. Thread-safe.
public final class RemoteImages {
    /// The maximum number of concurrent downloads per project; further ones wait.
    private static final int DOWNLOADS = 8;

    private final Servers servers;
    private final Database database;
    private final ImagesService images;
    private final ImageImportService imports;
    private final ConfigValues settings;
    private final InstantSource time;
    private final Map<String, Semaphore> downloads = new ConcurrentHashMap<>();

    /// Queries remote image servers.
    @FunctionalInterface
    public interface Servers {
        /// Looks up the image that the source names.
        ///
        /// @param architecture empty for this host's
        /// @throws ApiException if the server has no such image or is unreachable
        Offer find(NewImage.Source source, String architecture);
    }

    /// An image that another server has.
    public interface Offer {
        /// Returns the full fingerprint.
        String fingerprint();

        /// Downloads the image's files into an upload.
        ///
        /// @return the upload, marked as split or unified
        /// @throws ApiException if the download fails
        ImageUpload fetch(ImageUpload upload, Progress progress);
    }

    /// Creates the service.
    ///
    /// @param settings the cluster's configuration
    public RemoteImages(
            Servers servers,
            Database database,
            ImagesService images,
            ImageImportService imports,
            ConfigValues settings,
            InstantSource time) {
        this.servers = servers;
        this.database = database;
        this.images = images;
        this.imports = imports;
        this.settings = settings;
        this.time = time;
    }

    /// Starts an operation that copies a remote image into a project.
    public Operation copy(String project, NewImage wanted) {
        var plain = ImageRequest.of(wanted);
        return imports.beginDownload(
                project,
                (upload, progress) ->
                        inTurn(project, () -> fetch(project, wanted, plain, upload, progress)));
    }

    private Delivery fetch(
            String project,
            NewImage wanted,
            ImageRequest plain,
            ImageUpload upload,
            Progress progress) {
        var source = wanted.source();
        var offer = find(project, source);
        var request = plain.expecting(offer.fingerprint());
        // the lxc and incus clients send a public image's alias in the fingerprint field
        var name = source.alias().isEmpty() ? source.fingerprint() : source.alias();
        var isFollowed = !offer.fingerprint().equals(name);
        if (wanted.autoUpdate() && !isFollowed) {
            throw ImagesService.notFollowed();
        }
        return new Delivery(
                offer.fetch(upload, progress),
                request,
                false,
                isFollowed
                        ? Optional.of(
                                NewImage.Source.published(
                                        source.server(),
                                        source.protocol(),
                                        source.certificate(),
                                        name))
                        : Optional.empty());
    }

    private Offer find(String project, NewImage.Source source) {
        return find(project, source, "");
    }

    /// Looks up a remote image, if the project may use its server.
    ///
    /// @param architecture empty for `images.default_architecture` or, if unset, this host's
    /// @throws ApiException if the lookup fails or the project forbids the server
    Offer find(String project, NewImage.Source source, String architecture) {
        var owner = database.read(reader -> Projects.known(reader, project));
        owner.demandImageServer(source.server());
        return servers.find(
                source,
                architecture.isEmpty()
                        ? settings.value(owner.config(), "images.default_architecture")
                        : architecture);
    }

    /// Runs a download once the project is below its limit of concurrent downloads.
    <T> T inTurn(String project, Supplier<T> download) throws InterruptedException {
        var turn = downloads.computeIfAbsent(project, _ -> new Semaphore(DOWNLOADS, true));
        turn.acquire();
        try {
            return download.get();
        } finally {
            turn.release();
        }
    }

    /// Downloads and caches an image unless the project already has it.
    ///
    /// @return its fingerprint
    String provide(String project, InstanceSource source, Progress progress)
            throws InterruptedException {
        var offer = find(project, source.image());
        var fingerprint = offer.fingerprint();
        if (images.has(project, fingerprint)) {
            return fingerprint;
        }
        try {
            imports.bring(
                    project,
                    (upload, telling) ->
                            new Delivery(
                                    inTurn(project, () -> offer.fetch(upload, telling)),
                                    ImageRequest.plain().expecting(fingerprint),
                                    true),
                    progress);
        } catch (ApiException e) {
            // a concurrent request may have imported it first
            if (e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
        return fingerprint;
    }

    /// Deletes the cached images that were unused for `images.remote_cache_expiry` days; 0 keeps
    /// them forever. Called on the leader.
    public void deleteUnused() {
        var projects =
                database.read(Projects::all).stream()
                        .collect(Collectors.toMap(StoredProject::name, Function.identity()));
        images.listAll().stream()
                .filter(Image::cached)
                .filter(image ->
                        Optional.ofNullable(projects.get(image.project()))
                                .filter(project -> isForgotten(project, image))
                                .isPresent())
                .forEach(image -> images.delete(image.project(), image.fingerprint()));
    }

    private boolean isForgotten(StoredProject project, Image image) {
        var days = settings.number(project.config(), "images.remote_cache_expiry");
        var oldest = time.instant().minus(Duration.ofDays(days));
        return days > 0
                && image.uploadedAt().isBefore(oldest)
                && image.lastUsedAt().isBefore(oldest);
    }
}
