package dev.pileus.domain.images;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageOrigins.Origin;
import dev.pileus.domain.images.RemoteImages.Offer;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the remote images that instances are created from, and deletes them when they are no
/// longer used. Thread-safe.
public final class ImageCache {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCache.class);

    private final Database database;
    private final RemoteImages remote;
    private final ImagesService images;
    private final ConfigValues settings;
    private final InstantSource time;

    /// Creates the service.
    ///
    /// @param settings the cluster's configuration
    public ImageCache(
            Database database,
            RemoteImages remote,
            ImagesService images,
            ConfigValues settings,
            InstantSource time) {
        this.database = database;
        this.remote = remote;
        this.images = images;
        this.settings = settings;
        this.time = time;
    }

    /// Returns the fingerprint of the project's copy of a remote image, downloading it if needed.
    /// Skips the request to the image server if automatic updates keep the stored copy current.
    /// Falls back to a stored copy if the image server fails.
    ///
    /// @param architectures the acceptable ones, best first; empty for [RemoteImages#architectures]
    String provide(
            String project, NewImage.Source source, List<String> architectures, Progress progress)
            throws InterruptedException {
        remote.requireServer(project, source);
        var wanted = architectures.isEmpty() ? remote.architectures(project) : architectures;
        var origin = Origin.of(source);
        var known = database.readLatest(reader -> known(reader, project, origin, wanted));
        if (known.filter(image -> isCurrent(image, origin, wanted)).isPresent()) {
            return known.get().fingerprint();
        }
        try {
            var offer = remote.find(project, source, wanted);
            download(project, source, offer, progress);
            return offer.fingerprint();
        } catch (ApiException e) {
            if (known.isEmpty() || e.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                throw e;
            }
            var fingerprint = known.get().fingerprint();
            LOG.warn("Using the stored image {} for {}: {}", fingerprint, origin.alias(), e.text());
            progress.put("download_progress", "The download failed: using the stored image");
            return fingerprint;
        }
    }

    /// Returns the stored image whose full fingerprint is the requested name, or that was last
    /// downloaded under that remote name.
    private static Optional<StoredImage> known(
            Reader reader, String project, Origin origin, List<String> architectures) {
        var named = ImageOrigins.images(reader, origin);
        return ImageSelection.in(reader, project).stream()
                .filter(image ->
                        image.fingerprint().equals(origin.alias())
                                || (named.contains(image.id())
                                        && architectures.contains(image.image().architecture())))
                .min(
                        Comparator.comparingInt(
                                image -> architectures.indexOf(image.image().architecture())));
    }

    /// Returns whether a stored image is current enough to use without asking the remote server. It
    /// is not if automatic updates have failed for two intervals, so that a launch then checks by
    /// itself.
    private boolean isCurrent(StoredImage stored, Origin origin, List<String> architectures) {
        if (stored.fingerprint().equals(origin.alias())) {
            return true;
        }
        var image = stored.image();
        var suffix = origin.alias().substring(origin.alias().lastIndexOf('/') + 1);
        var isBest =
                image.architecture().equals(architectures.getFirst())
                        || image.architecture().equals(Architecture.named(suffix).word());
        var interval = ImageSettings.of(database, settings, image.project()).updateInterval();
        var oldest = time.instant().minus(interval.multipliedBy(2));
        return isBest
                && image.autoUpdate()
                && interval.isPositive()
                && database.read(reader -> ImageOrigins.followed(reader, stored))
                        .filter(followed -> followed.source().equals(origin))
                        .filter(followed -> followed.checkedAt().isAfter(oldest))
                        .isPresent();
    }

    private void download(String project, NewImage.Source source, Offer offer, Progress progress)
            throws InterruptedException {
        // Sets an update source only for a client that may use the project that owns the image,
        // since an update moves the image's aliases.
        var owner = images.owner(project);
        var isOwn = Caller.current().map(caller -> caller.mayUse(owner)).orElse(true);
        var updateSource = RemoteImages.updateSource(source, offer).filter(_ -> isOwn);
        var autoUpdate =
                updateSource.isPresent()
                        && ImageSettings.of(database, settings, project).updatesCached();
        remote.cache(project, offer, updateSource, autoUpdate, progress);
        remote.remember(project, source, offer.fingerprint());
    }

    /// Returns the project's `images.default_architecture`, or an empty string.
    String defaultArchitecture(Reader reader, String project) {
        return ImageSettings.of(reader, settings, project).architecture();
    }

    /// Deletes the cached images that were unused for `images.remote_cache_expiry` days; 0 keeps
    /// them forever. Called on the leader.
    public void deleteUnused() {
        images.listAll().stream().filter(Image::cached).forEach(this::deleteIfExpired);
    }

    private void deleteIfExpired(Image image) {
        var expiry = ImageSettings.of(database, settings, image.project()).cacheExpiry();
        if (expiry.isPositive()) {
            var oldest = time.instant().minus(expiry);
            images.deleteUnused(
                    image, now -> now.cached() && StoredImage.idleSince(now).isBefore(oldest));
        }
    }
}
