package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.images.ImageImportService.Delivery;
import dev.pileus.domain.images.ImageOrigins.Origin;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.ProjectRoom;
import dev.pileus.domain.projects.Projects;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// Downloads images from remote servers, for an explicit copy, for [ImageCache] and for
/// [ImageUpdates]. Thread-safe.
public final class RemoteImages {
    /// The maximum number of concurrent downloads per project; further ones wait.
    private static final int DOWNLOADS = 8;

    private final Servers servers;
    private final Database database;
    private final ImagesService images;
    private final ImageImportService imports;
    private final ConfigValues settings;
    private final Architecture host;
    private final Map<String, Semaphore> downloads = new ConcurrentHashMap<>();

    /// Queries remote image servers.
    @FunctionalInterface
    public interface Servers {
        /// Looks up the container image that the source names on a remote image server.
        ///
        /// @param architectures the architectures that an alias may resolve to, best first
        /// @throws ApiException 404 if the server answers that it has no such image, 500 if it
        ///   fails or is unreachable
        Offer find(NewImage.Source source, List<String> architectures);
    }

    /// An image that was found on a remote image server and can be downloaded.
    public interface Offer {
        /// Returns the full fingerprint.
        String fingerprint();

        /// Returns whether the image was found by an alias, not by its fingerprint.
        boolean isFoundByAlias();

        /// Returns the properties that the server lists, which override those in the image.
        Map<String, String> properties();

        /// Downloads the image's files into an upload.
        ///
        /// @return the upload, marked as split or unified
        /// @throws ApiException if the download fails
        ImageUpload fetch(ImageUpload upload, Progress progress);
    }

    /// Creates the service that downloads remote images.
    ///
    /// @param settings the cluster's configuration
    /// @param host this member's architecture
    public RemoteImages(
            Servers servers,
            Database database,
            ImagesService images,
            ImageImportService imports,
            ConfigValues settings,
            Architecture host) {
        this.servers = servers;
        this.database = database;
        this.images = images;
        this.imports = imports;
        this.settings = settings;
        this.host = host;
    }

    /// Starts an operation that copies a remote image into a project.
    ///
    /// @throws ApiException 400 if the request is for a virtual machine
    public Operation copy(String project, NewImage wanted) {
        var type = wanted.source().imageType();
        if (!type.isEmpty() && !type.equals(Image.CONTAINER)) {
            throw new ApiException(
                    400, "Images of type \"%s\" are not supported by this server".formatted(type));
        }
        var request = ImageRequest.of(wanted);
        return imports.beginDownload(
                project,
                (upload, progress) ->
                        inTurn(
                                project,
                                () -> fetch(project, wanted.source(), request, upload, progress)),
                fingerprint -> remember(project, wanted.source(), fingerprint));
    }

    private Delivery fetch(
            String project,
            NewImage.Source source,
            ImageRequest request,
            ImageUpload upload,
            Progress progress) {
        var offer = find(project, source, architectures(project));
        var updateSource = updateSource(source, offer);
        if (request.autoUpdate() && updateSource.isEmpty()) {
            throw ImagesService.notFollowed();
        }
        return new Delivery(
                offer.fetch(upload, progress), request.offered(offer), false, updateSource);
    }

    /// Returns the server and alias to check for newer versions of a downloaded image; empty if the
    /// image is private or was requested by fingerprint.
    static Optional<Origin> updateSource(NewImage.Source source, Offer offer) {
        return offer.isFoundByAlias() && source.secret().isEmpty()
                ? Optional.of(Origin.of(source))
                : Optional.empty();
    }

    /// Returns the architectures for a request that has no target: `images.default_architecture`,
    /// or else those of this host.
    List<String> architectures(String project) {
        var configured = ImageSettings.of(database, settings, project).architecture();
        if (configured.isEmpty() && host != Architecture.UNKNOWN) {
            return host.runnable();
        }
        return List.of(configured);
    }

    /// Rejects, with 403, a server that the project may not use.
    void requireServer(String project, NewImage.Source source) {
        database.read(reader -> Projects.known(reader, project))
                .requireImageServer(source.server());
    }

    /// Looks up a remote image, if the project may use its server.
    ///
    /// @throws ApiException if the lookup fails or the project forbids the server
    Offer find(String project, NewImage.Source source, List<String> architectures) {
        requireServer(project, source);
        return servers.find(source, architectures);
    }

    /// Downloads a remote image as a private, cached image, unless the project already has it.
    void cache(
            String project,
            Offer offer,
            Optional<Origin> updateSource,
            boolean autoUpdate,
            Progress progress)
            throws InterruptedException {
        if (images.has(project, offer.fingerprint())) {
            return;
        }
        try {
            imports.importImage(
                    project,
                    (upload, telling) ->
                            new Delivery(
                                    inTurn(project, () -> offer.fetch(upload, telling)),
                                    ImageRequest.plain(autoUpdate).offered(offer),
                                    true,
                                    updateSource),
                    progress);
        } catch (ApiException e) {
            // Ignores a 409 conflict: a concurrent request has imported the same image first.
            if (e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /// Records that a public image's alias or fingerprint prefix on a remote server resolves to one
    /// of the project's images.
    void remember(String project, NewImage.Source source, String fingerprint) {
        var origin = Origin.of(source);
        if (!source.secret().isEmpty() || origin.alias().equals(fingerprint)) {
            return;
        }
        database.readLatest(reader ->
                        ImageSelection.find(ImageSelection.in(reader, project), fingerprint)
                                .filter(image ->
                                        !ImageOrigins.images(reader, origin).contains(image.id())))
                .ifPresent(image ->
                        database.change(reader -> {
                            ProjectRoom.require(reader, image.image().project());
                            return ImageOrigins.move(origin, image);
                        }));
    }

    /// Runs a download once the project is below its limit of concurrent downloads.
    private <T> T inTurn(String project, Supplier<T> download) throws InterruptedException {
        var turn = downloads.computeIfAbsent(project, _ -> new Semaphore(DOWNLOADS, true));
        turn.acquire();
        try {
            return download.get();
        } finally {
            turn.release();
        }
    }
}
