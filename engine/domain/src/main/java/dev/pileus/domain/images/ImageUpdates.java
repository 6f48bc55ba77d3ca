package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageImportService.Delivery;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.projects.Projects;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces images with newer versions from their source servers, periodically if `auto_update` is
/// set, or on request. Cached images need no updates, since each instance creation asks the server
/// for the newest one.
public final class ImageUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(ImageUpdates.class);

    private final Database database;
    private final RemoteImages remote;
    private final ImagesService images;
    private final ImageImportService imports;
    private final OperationsService operations;
    private final ConfigValues settings;
    private final InstantSource time;

    /// The time of the last check by image ID. Unchecked images count from this service's start.
    private final Map<Long, Instant> asked = new HashMap<>();

    private final Instant start;

    /// An image with its row ID and its update source.
    record Followed(Image image, long id, NewImage.Source source) {}

    /// Creates the service.
    ///
    /// @param settings the cluster's configuration
    public ImageUpdates(
            Database database,
            RemoteImages remote,
            ImagesService images,
            ImageImportService imports,
            OperationsService operations,
            ConfigValues settings,
            InstantSource time) {
        this.database = database;
        this.remote = remote;
        this.images = images;
        this.imports = imports;
        this.operations = operations;
        this.settings = settings;
        this.time = time;
        this.start = time.instant();
    }

    /// Starts an update of the images whose `images.auto_update_interval` (in hours, set by the
    /// project or the cluster) has elapsed. Must be called on the leader, from a single thread.
    public void updateAll() {
        var now = time.instant();
        var due =
                database.read(reader ->
                        ImagesRepository.followed(reader).stream()
                                .filter(followed -> followed.image().autoUpdate())
                                .filter(followed -> isDue(reader, followed, now))
                                .toList());
        if (!due.isEmpty()) {
            due.forEach(followed -> asked.put(followed.id(), now));
            var operation =
                    operations.start(
                            BackgroundTask.of(
                                    "Updating images", progress -> updateAll(due, progress)));
            LOG.debug("Operation {} looks for newer images", operation.id());
        }
    }

    private boolean isDue(Reader reader, Followed followed, Instant now) {
        var own = Projects.known(reader, followed.image().project()).config();
        var hours = settings.number(own, "images.auto_update_interval");
        var last = asked.getOrDefault(followed.id(), start);
        return hours > 0 && !now.isBefore(last.plus(Duration.ofHours(hours)));
    }

    private void updateAll(List<Followed> due, Progress progress) throws InterruptedException {
        for (var followed : due) {
            try {
                update(followed, progress);
            } catch (RuntimeException e) {
                // one failing server must not block the updates from other servers
                LOG.warn(
                        "Image {} stays as it is: {}",
                        followed.image().fingerprint(),
                        e.getMessage());
            }
        }
    }

    /// Starts an operation that updates one image immediately.
    ///
    /// @param fingerprint the full fingerprint
    /// @throws ApiException 400 if the image has no update source
    public Operation refresh(String project, String fingerprint) {
        var wanted =
                database.readLatest(ImagesRepository::followed).stream()
                        .filter(followed -> followed.image().fingerprint().equals(fingerprint))
                        .filter(followed -> followed.image().project().equals(project))
                        .findFirst()
                        .orElseThrow(ImagesService::notFollowed);
        return operations.start(
                BackgroundTask.of(
                                "Refreshing image",
                                progress -> progress.put("refreshed", update(wanted, progress)))
                        .in(project)
                        .about("images", ImagesService.url(wanted.image())));
    }

    /// Replaces the image if its source has a newer one, and returns whether it did.
    private boolean update(Followed followed, Progress progress) throws InterruptedException {
        var image = followed.image();
        var offer = remote.find(image.project(), followed.source(), image.architecture());
        var fingerprint = offer.fingerprint();
        if (fingerprint.equals(image.fingerprint())) {
            return false;
        }
        if (!images.has(image.project(), fingerprint)) {
            // imported as a private cached image until it replaces the old one
            imports.bring(
                    image.project(),
                    (upload, telling) ->
                            new Delivery(
                                    remote.inTurn(
                                            image.project(), () -> offer.fetch(upload, telling)),
                                    ImageRequest.plain().expecting(fingerprint),
                                    true,
                                    Optional.of(followed.source())),
                    progress);
        }
        images.replace(image, fingerprint);
        return true;
    }
}
