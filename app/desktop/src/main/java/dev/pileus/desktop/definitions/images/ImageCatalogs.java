package dev.pileus.desktop.definitions.images;

import dev.pileus.client.ProxySettings;
import dev.pileus.client.remotes.ImageRemote;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.connections.Route;
import dev.pileus.model.definitions.images.ImageRemotes;
import dev.pileus.model.definitions.images.RemoteCatalog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The image remotes and their catalogs, for the forms of one connection. An image server is
/// contacted only once the user names it. FX thread only.
public final class ImageCatalogs {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCatalogs.class);
    private static final Duration FRESH = Duration.ofHours(1);

    private final Tasks tasks;
    private final Lifetime connection;
    private final Route route;
    private final Supplier<List<ImageRemote>> configured;
    private final InstantSource time;
    private final ObjectProperty<ImageRemotes> remotes =
            new SimpleObjectProperty<>(new ImageRemotes(List.of()));
    private final Map<ImageRemote, ObjectProperty<Reading>> readings = new HashMap<>();

    /// The state of one catalog.
    sealed interface Reading {
        record Pending() implements Reading {}

        record Read(RemoteCatalog catalog, Instant at) implements Reading {}

        record Failed(String reason) implements Reading {}
    }

    /// Creates the catalogs without reading any.
    ///
    /// @param configured reads the image remotes of the stock clients; may block
    public ImageCatalogs(
            Tasks tasks,
            Lifetime connection,
            Route route,
            Supplier<List<ImageRemote>> configured,
            InstantSource time) {
        this.tasks = tasks;
        this.connection = connection;
        this.route = route;
        this.configured = configured;
        this.time = time;
    }

    /// Returns the remotes, and reads their configuration again in the background.
    ObservableValue<ImageRemotes> reloadRemotes(Capabilities server) {
        tasks.start(
                "read image remotes",
                connection,
                configured::get,
                found -> remotes.set(ImageRemotes.of(found, server)),
                failure -> {
                    LOG.warn("Cannot read the image remotes", failure);
                    remotes.set(ImageRemotes.of(List.of(), server));
                });
        return remotes;
    }

    /// Returns a catalog, which is read in the background unless a recent copy exists.
    ObservableValue<Reading> open(ImageRemote remote) {
        var known = readings.get(remote);
        if (known != null && isUsable(known.get())) {
            return known;
        }
        var reading = new SimpleObjectProperty<Reading>(new Reading.Pending());
        readings.put(remote, reading);
        tasks.start(
                "read an image catalog",
                connection,
                () -> RemoteCatalog.read(remote, ProxySettings.ofThisProcess(), route),
                catalog -> reading.set(new Reading.Read(catalog, time.instant())),
                failure -> reading.set(new Reading.Failed(ErrorTexts.plain(failure))));
        return reading;
    }

    private boolean isUsable(Reading reading) {
        return switch (reading) {
            case Reading.Pending _ -> true;
            case Reading.Read(_, var at) -> at.plus(FRESH).isAfter(time.instant());
            case Reading.Failed _ -> false;
        };
    }
}
