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

/// Images of other servers: copied when somebody wants them, and fetched when an instance is to be
/// made from one. Safe for use by many threads.
public final class RemoteImages {
    /// How many a project fetches at a time; others wait.
    private static final int DOWNLOADS = 8;

    private final Servers servers;
    private final Database database;
    private final ImagesService images;
    private final ImageImportService imports;
    private final ConfigValues settings;
    private final InstantSource time;
    private final Map<String, Semaphore> downloads = new ConcurrentHashMap<>();

    /// Who asks other servers.
    @FunctionalInterface
    public interface Servers {
        /// The image that is meant.
        ///
        /// @param architecture empty: this host's
        /// @throws ApiException when the server has none, or does not answer
        Offer find(NewImage.Source source, String architecture);
    }

    /// An image that another server has.
    public interface Offer {
        /// In full.
        String fingerprint();

        /// Fills an upload with its files.
        ///
        /// @return the same upload, now that it is known how many files there are
        /// @throws ApiException when they do not arrive
        ImageUpload fetch(ImageUpload upload, Progress progress);
    }

    /// @param settings the cluster's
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

    /// Copies an image into a project, in the background.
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
        // the stock client puts names of public images in the place of the fingerprint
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

    /// Asks a server that a project may have images of.
    ///
    /// @param architecture empty: what the project or the cluster has set, or this host's
    /// @throws ApiException also when the project may not
    Offer find(String project, NewImage.Source source, String architecture) {
        var owner = database.read(reader -> Projects.known(reader, project));
        owner.demandImageServer(source.server());
        return servers.find(
                source,
                architecture.isEmpty()
                        ? settings.value(owner.config(), "images.default_architecture")
                        : architecture);
    }

    /// Waits until the project fetches few enough others.
    <T> T inTurn(String project, Supplier<T> download) throws InterruptedException {
        var turn = downloads.computeIfAbsent(project, _ -> new Semaphore(DOWNLOADS, true));
        turn.acquire();
        try {
            return download.get();
        } finally {
            turn.release();
        }
    }

    /// Fetches an image unless the project has it already.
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
            // somebody else may have fetched it meanwhile
            if (e.status() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
        return fingerprint;
    }

    /// Deletes what was only fetched for instances, once none has been made from it for as many
    /// days as `images.remote_cache_expiry` says; 0 keeps everything. The leader's work.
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
