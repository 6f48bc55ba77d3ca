package dev.pileus.model.connections;

import dev.pileus.api.Certificate;
import dev.pileus.api.Image;
import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.server.Capabilities;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the identity of an open connection's cluster. It reads the traits from the server, since
/// an image may lack some, or mix old and new ones. After a failure, only [#refresh] asks again
/// within the next minute, and the others then wait only briefly. Methods block. Thread-safe.
final class IdentityLookup {
    private static final Logger LOG = LoggerFactory.getLogger(IdentityLookup.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Timeouts REPETITION =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(5));

    private final ClusterConnection connection;
    private final ClusterRegistry registry;
    private final InstantSource time;
    private volatile @Nullable ClusterIdentity known;

    /// The traits of the image for which the server was last asked.
    private volatile ClusterTraits shown = ClusterTraits.NONE;

    /// When the last lookup has failed; null if it has not.
    private volatile @Nullable Instant failedAt;

    IdentityLookup(ClusterConnection connection, ClusterRegistry registry, InstantSource time) {
        this.connection = connection;
        this.registry = registry;
        this.time = time;
    }

    ClusterIdentity get() {
        if (known != null || !connection.isAnswered()) {
            return last();
        }
        var server = connection.server();
        return askUnlessPaused(api -> register(api, server)).orElseGet(() -> unconfirmed(server));
    }

    ClusterIdentity presume() {
        var last = last();
        var certificate = connection.server().environment().certificateFingerprint();
        return last.traits().certificates().contains(certificate) ? last : get();
    }

    ClusterIdentity follow(ClusterImage image) {
        var traits = ClusterTraits.of(image).through(connection.current());
        if (!(image.link() instanceof Link.Connected) || traits.equals(shown)) {
            return get();
        }
        var identity = askUnlessPaused(api -> register(api, api.server().get()));
        if (identity.isPresent()) {
            shown = traits;
        }
        return identity.orElseGet(() -> unconfirmed(image.server()));
    }

    ClusterIdentity refresh() {
        var api = connection.api();
        var server = ask(() -> api.server().get());
        return server.flatMap(now -> ask(() -> register(api, now)))
                .orElseGet(() -> unconfirmed(server.orElse(connection.server())));
    }

    private Optional<ClusterIdentity> askUnlessPaused(Function<ServerApi, ClusterIdentity> lookup) {
        var failed = failedAt;
        if (failed == null) {
            return ask(() -> lookup.apply(connection.api()));
        }
        return time.instant().isBefore(failed.plus(PAUSE_AFTER_FAILURE))
                ? Optional.empty()
                : ask(() -> lookup.apply(connection.api().within(REPETITION)));
    }

    private <T> Optional<T> ask(Supplier<T> request) {
        try {
            var answer = request.get();
            failedAt = null;
            return Optional.of(answer);
        } catch (ClientException failure) {
            LOG.debug("Cannot read the traits of the cluster: {}", failure.getMessage());
            failedAt = time.instant();
            return Optional.empty();
        }
    }

    /// Records nothing. Takes a server for the last cluster only if that has had its certificate.
    private ClusterIdentity unconfirmed(Server server) {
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

    private ClusterIdentity register(ServerApi api, Server server) {
        // Members that wait for an update report no certificate.
        if (server.environment().certificateFingerprint().isEmpty()) {
            return last();
        }
        var trusted = visible(api.certificates()::list);
        var traits =
                ClusterTraits.of(
                        server,
                        trusted,
                        server.environment().serverClustered()
                                ? visible(api.members()::list)
                                : List.of(),
                        ClusterTraits.needsUploads(trusted) ? images(api, server) : List.of());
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

    private static List<Image> images(ServerApi api, Server server) {
        var images = api.images();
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
