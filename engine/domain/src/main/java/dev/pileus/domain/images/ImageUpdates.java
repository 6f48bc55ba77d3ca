package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Operation;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageOrigins.Followed;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.Progress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces images with newer versions from their source servers, periodically if `auto_update` is
/// set, or on request.
public final class ImageUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(ImageUpdates.class);

    private final Database database;
    private final RemoteImages remote;
    private final ImagesService images;
    private final OperationsService operations;
    private final ConfigValues settings;
    private final InstantSource time;

    /// The time of the last update check by image ID, so that a failing image server is not queried
    /// on every periodic run. Only successful checks are stored in the database.
    private final Map<Long, Instant> asked = new HashMap<>();

    /// Creates the service that updates images from their source servers.
    ///
    /// @param settings the cluster's configuration
    public ImageUpdates(
            Database database,
            RemoteImages remote,
            ImagesService images,
            OperationsService operations,
            ConfigValues settings,
            InstantSource time) {
        this.database = database;
        this.remote = remote;
        this.images = images;
        this.operations = operations;
        this.settings = settings;
        this.time = time;
    }

    /// Starts an update of the images whose `images.auto_update_interval` (in hours, set by the
    /// project or the cluster) has elapsed. Must be called on the leader, from a single thread.
    public void updateAll() {
        var now = time.instant();
        var due =
                database.read(reader ->
                        ImageOrigins.followed(reader).stream()
                                .filter(followed -> followed.image().autoUpdate())
                                .filter(followed -> isDue(reader, followed, now))
                                .toList());
        if (!due.isEmpty()) {
            due.forEach(followed -> asked.put(followed.stored().id(), now));
            var operation =
                    operations.start(
                            BackgroundTask.of(
                                    "Updating images", progress -> updateAll(due, progress)));
            LOG.debug("Operation {} looks for newer images", operation.id());
        }
    }

    private boolean isDue(Reader reader, Followed followed, Instant now) {
        var interval =
                ImageSettings.of(reader, settings, followed.image().project()).updateInterval();
        var oldest = now.minus(interval);
        return interval.isPositive()
                && !followed.checkedAt().isAfter(oldest)
                && !asked.getOrDefault(followed.stored().id(), Instant.MIN).isAfter(oldest);
    }

    private void updateAll(List<Followed> due, Progress progress) throws InterruptedException {
        for (var followed : due) {
            try {
                update(followed, progress);
            } catch (RuntimeException e) {
                // Logs the failure and continues: one failing image server must not block the
                // updates from the others.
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
                database.readLatest(reader -> ImageOrigins.followed(reader)).stream()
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
        var source = followed.source().source();
        var offer = remote.find(image.project(), source, List.of(image.architecture()));
        var isNewer = !offer.fingerprint().equals(image.fingerprint());
        if (isNewer) {
            remote.cache(image.project(), offer, Optional.of(followed.source()), false, progress);
        } else {
            var now = time.instant();
            database.change(reader -> ImageOrigins.checked(followed.stored(), now));
        }
        remote.remember(image.project(), source, offer.fingerprint());
        if (isNewer) {
            images.replace(followed.stored(), offer.fingerprint());
        }
        return isNewer;
    }
}
