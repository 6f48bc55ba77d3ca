package dev.pileus.model.connections;

import dev.pileus.api.Certificate;
import dev.pileus.api.Image;
import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.server.Capabilities;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the identity of an open connection's cluster. It reads the traits from the server, since
/// an image may lack some, or mix old and new ones. Methods block. Thread-safe.
final class IdentityLookup {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityLookup.class);

    private final ClusterConnection connection;
    private final ClusterRegistry registry;
    private volatile @Nullable ClusterIdentity known;

    /// The traits of the image for which the server was last asked.
    private volatile ClusterTraits shown = ClusterTraits.NONE;

    IdentityLookup(ClusterConnection connection, ClusterRegistry registry) {
        this.connection = connection;
        this.registry = registry;
    }

    ClusterIdentity get() {
        return known == null && connection.isAnswered() ? identify(connection.server()) : last();
    }

    ClusterIdentity follow(ClusterImage image) {
        var traits = ClusterTraits.of(image).through(connection.current());
        if (!(image.link() instanceof Link.Connected) || traits.equals(shown)) {
            return get();
        }
        try {
            var identity = register(connection.api().server().get());
            shown = traits;
            return identity;
        } catch (ClientException failed) {
            return unconfirmed(image.server(), failed);
        }
    }

    ClusterIdentity refresh() {
        try {
            return identify(connection.api().server().get());
        } catch (ClientException failed) {
            return unconfirmed(connection.server(), failed);
        }
    }

    private ClusterIdentity identify(Server server) {
        try {
            return register(server);
        } catch (ClientException failed) {
            return unconfirmed(server, failed);
        }
    }

    /// Records nothing. Takes a server for the last cluster only if that has had its certificate.
    private ClusterIdentity unconfirmed(Server server, ClientException failure) {
        LOG.debug("Cannot read the traits of the cluster: {}", failure.getMessage());
        var last = last();
        var now = ClusterTraits.of(server, List.of(), List.of(), List.of());
        return now.certificate().isEmpty()
                        || last.traits().certificates().contains(now.certificate())
                ? last
                : registry.read()
                        .of(
                                now.through(connection.current()),
                                restrictedAs(server, IdentityView.Extent.UNREAD, List.of()));
    }

    private static String restrictedAs(
            Server server, IdentityView.Extent view, List<Certificate> trusted) {
        return ClusterImage.isRestricted(server, view, trusted) ? server.authUserName() : "";
    }

    ClusterIdentity last() {
        var identity = known;
        return identity == null
                ? registry.read().of(connection.current(), connection.route())
                : identity;
    }

    private ClusterIdentity register(Server server) {
        // Members that wait for an update report no certificate.
        if (server.environment().certificateFingerprint().isEmpty()) {
            return last();
        }
        var api = connection.api();
        var trusted = visible(api.certificates()::list);
        var traits =
                ClusterTraits.of(
                        server,
                        trusted,
                        server.environment().serverClustered()
                                ? visible(api.members()::list)
                                : List.of(),
                        ClusterTraits.needsUploads(trusted) ? images(server) : List.of());
        var restrictedAs = restrictedAs(server, IdentityView.read(api, server).extent(), trusted);
        var learned = connection.withLearnedAddresses();
        var now = traits.through(learned);
        if (!learned.authority().equals(connection.current().authority())) {
            // Only a connection that is saved keeps the certified name that it has learned.
            registry.register(
                    now,
                    KnownConnection.of(connection.current(), connection.route(), restrictedAs));
        }
        var identity =
                registry.register(
                        now, KnownConnection.of(learned, connection.route(), restrictedAs));
        known = identity;
        return identity;
    }

    private List<Image> images(Server server) {
        var images = connection.api().images();
        return visible(
                Capabilities.of(server).listsAllProjects(Capabilities.Listing.IMAGES)
                        ? images::listAll
                        : images::listByProject);
    }

    /// Returns nothing for a list that the client may not read.
    private static <T> List<T> visible(Supplier<List<T>> list) {
        try {
            return list.get();
        } catch (ClientException failed) {
            if (failed.isRefusal(HttpURLConnection.HTTP_FORBIDDEN)
                    || failed.isUnauthenticated()
                    || failed.isNotFound()) {
                return List.of();
            }
            throw failed;
        }
    }
}
