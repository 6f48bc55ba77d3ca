package dev.pileus.desktop.fleet.search;

import dev.pileus.api.StoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.resources.ResourceView;
import dev.pileus.desktop.resources.ResourceViews;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Messages;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Finds the members, instances and definitions of the other saved clusters by name. A search
/// queries each cluster in its own background task, so that an unreachable one does not delay the
/// rest.
public final class OtherClusters implements SearchSource {
    private static final Duration FRESH = Duration.ofMinutes(1);

    /// Length in characters that one query word must reach before other clusters are searched.
    private static final int SHORTEST = 3;

    /// The match distance of the search hit that reports an unreachable cluster, which ranks it
    /// after all matches.
    private static final int LAST = 1_000;

    /// The match distance added to every hit from another cluster, so that an equal match in the
    /// open cluster ranks first.
    private static final int FURTHER = 1;

    private final Shell shell;
    private final ShownCluster cluster;
    private final ConnectionBook book;
    private final Connector connector;
    private final InstantSource time;
    private final Tasks tasks;
    private final Lifetime lifetime;
    private final Consumer<Target> opener;
    private final Map<String, Known> clusters = new HashMap<>();

    /// The lifetime of the listener that selects a clicked search hit once its cluster has loaded;
    /// at most one exists.
    private Lifetime waiting;

    /// Creates a search source over the saved connections.
    ///
    /// @param opener switches the window to another cluster
    public OtherClusters(
            Shell shell,
            ShownCluster cluster,
            ConnectionBook book,
            Connector connector,
            InstantSource time,
            Tasks tasks,
            Lifetime lifetime,
            Consumer<Target> opener) {
        this.shell = shell;
        this.cluster = cluster;
        this.book = book;
        this.connector = connector;
        this.time = time;
        this.tasks = tasks;
        this.lifetime = lifetime;
        this.opener = opener;
        this.waiting = lifetime.child();
    }

    /// The cached entities from a cluster's last successful query.
    ///
    /// @param silent whether the latest query failed
    private record Known(Instant asked, List<Named> things, boolean silent) {}

    /// A searchable entity and its display name.
    private record Named(Subject entity, String name) {
        Named(Subject entity) {
            this(entity, entity.name());
        }
    }

    @Override
    public Stream<SearchHit> find(SearchQuery query, Messages messages) {
        if (query.words().stream().noneMatch(word -> word.length() >= SHORTEST)) {
            return Stream.empty();
        }
        var open = shell.clusters().open().get().map(entry -> entry.name());
        return book.connections().stream()
                .filter(saved -> !open.equals(Optional.of(saved.name())))
                .flatMap(saved -> {
                    askUnlessFresh(saved);
                    var known = clusters.get(saved.name());
                    return known == null
                            ? Stream.empty()
                            : Stream.concat(
                                    known.things().stream()
                                            .flatMap(thing -> hit(thing, saved.name(), query)),
                                    known.silent()
                                            ? Stream.of(silence(saved.name(), messages))
                                            : Stream.empty());
                });
    }

    /// Returns a hit that reports an unreachable cluster, whose entities would otherwise seem not
    /// to exist.
    private SearchHit silence(String home, Messages messages) {
        return new SearchHit(
                MaterialDesignC.CLOUD_OFF_OUTLINE,
                home,
                messages.text("shell.search.silent"),
                LAST,
                () -> opener.accept(Target.parse(home)));
    }

    private Stream<SearchHit> hit(Named thing, String home, SearchQuery query) {
        return query.distance(thing.name()).stream()
                .mapToObj(distance ->
                        new SearchHit(
                                EntitySource.Kind.of(thing.entity()).icon(),
                                thing.name(),
                                home,
                                distance + FURTHER,
                                () -> open(home, thing.entity())));
    }

    private void askUnlessFresh(SavedConnection saved) {
        var now = time.instant();
        var known = clusters.get(saved.name());
        if (known != null && now.isBefore(known.asked().plus(FRESH))) {
            return;
        }
        var before = known == null ? List.<Named>of() : known.things();
        clusters.put(saved.name(), new Known(now, before, known != null && known.silent()));
        tasks.start(
                "look into " + saved.name(),
                lifetime,
                () -> read(saved),
                found -> {
                    clusters.put(
                            saved.name(), new Known(now, found.orElse(before), found.isEmpty()));
                    shell.search().tellNews();
                },
                _ -> clusters.put(saved.name(), new Known(now, before, true)));
    }

    /// Reads a cluster's entities; empty if it is unreachable or does not trust this client.
    private Optional<List<Named>> read(SavedConnection saved) {
        if (!(connector.open(saved) instanceof Opening.Opened(var opened))) {
            return Optional.empty();
        }
        try (opened) {
            var server = opened.api();
            return Optional.of(
                    Stream.<Supplier<Stream<Named>>>of(
                                    () -> members(server),
                                    () -> instances(server),
                                    () -> resources(server),
                                    () -> volumes(server))
                            .flatMap(OtherClusters::emptyOnFailure)
                            .toList());
        }
    }

    /// Runs a listing request and returns an empty stream if it fails, since clients restricted to
    /// projects cannot read everything.
    private static Stream<Named> emptyOnFailure(Supplier<Stream<Named>> part) {
        try {
            return part.get();
        } catch (ClientException | TroubleException untold) {
            return Stream.empty();
        }
    }

    private static Stream<Named> members(ServerApi server) {
        return server.cluster().get().enabled()
                ? server.members().list().stream()
                        .map(member -> new Named(new Entity.Member(member.serverName())))
                : Stream.empty();
    }

    private static Stream<Named> instances(ServerApi server) {
        return server.instances().urls().stream()
                .flatMap(url -> InstanceKey.ofUrl(url).stream())
                .map(key -> new Named(new Entity.Instance(key.project(), key.name())));
    }

    private static Stream<Named> resources(ServerApi server) {
        return ResourceViews.ALL.stream()
                .flatMap(view -> emptyOnFailure(() -> resources(server, view)));
    }

    private static <T> Stream<Named> resources(ServerApi server, ResourceView<T> view) {
        return view.kind().list(server).stream()
                .map(one -> new Named(view.kind().subject(one), view.name(one)));
    }

    private static Stream<Named> volumes(ServerApi server) {
        return server.storagePools().list().stream()
                .map(StoragePool::name)
                .flatMap(pool -> emptyOnFailure(() -> volumes(server, pool)));
    }

    private static Stream<Named> volumes(ServerApi server, String pool) {
        return server.volumes().listAll(pool).stream()
                .map(one ->
                        new Named(
                                new Entity.Volume(
                                        pool, one.project(), one.name(), one.location())));
    }

    /// Opens another cluster and selects the entity as soon as it has been loaded.
    private void open(String home, Subject entity) {
        opener.accept(Target.parse(home));
        waiting.close();
        var next = lifetime.child();
        waiting = next;
        next.follow(
                cluster.image(),
                image -> {
                    if (isOpen(home) && has(image, entity)) {
                        next.close();
                        EntitySource.show(entity, shell);
                    }
                });
    }

    private boolean isOpen(String home) {
        return shell.clusters().open().get().filter(entry -> entry.name().equals(home)).isPresent();
    }

    private static boolean has(ClusterImage image, Subject entity) {
        return switch (entity) {
            case Entity.Member(var name) -> image.member(name).isPresent();
            case Entity.Instance(var project, var name) ->
                    image.instance(new InstanceKey(project, name)).isPresent();
            case Entity.Volume volume -> image.definitions().pool(volume.pool()).isPresent();
            default ->
                    ResourceKinds.of(entity).flatMap(kind -> kind.find(entity, image)).isPresent();
        };
    }
}
