package dev.pileus.desktop.cluster;

import dev.pileus.api.Project;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.resources.ResourceView;
import dev.pileus.desktop.resources.ResourceViews;
import dev.pileus.desktop.search.Search.Ranking;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Search source that finds entities by name, and actions on them, e.g. `evac node3`.
public final class EntitySource implements SearchSource {
    /// The match distance added to an action's search hit, so that it ranks after the entity
    /// itself.
    private static final int FURTHER = 1;

    /// The match distance added to an action's search hit if the query has only part of the
    /// entity's name. Such hits then rank after the actions on the selected entity.
    private static final int PARTLY_NAMED = 5;

    /// The match distance added if the query does not name the entity at all, so that the action
    /// ranks last.
    private static final int NAMELESS = 100;

    private final Shell shell;
    private final Function<Messages, Stream<Thing>> things;

    /// Creates a source for the given entities.
    ///
    /// @param things supplies the searchable entities from memory; must not block
    public EntitySource(Shell shell, Function<Messages, Stream<Thing>> things) {
        this.shell = shell;
        this.things = things;
    }

    /// Returns a search source for the open cluster's members, instances, groups, pools, networks,
    /// images, profiles and projects.
    public static EntitySource of(Shell shell, ShownCluster cluster) {
        return new EntitySource(shell, messages -> things(cluster, messages));
    }

    /// A searchable entity, with the name that is matched and the detail text of its hit.
    ///
    /// @param config the expanded configuration of an instance, for its tags
    public record Thing(Subject entity, String name, String detail, Map<String, String> config) {
        public Thing(Subject entity, String name, String detail) {
            this(entity, name, detail, Map.of());
        }

        boolean hasTag(String tag) {
            return Tags.in(config).stream().anyMatch(tag::equalsIgnoreCase);
        }

        public Thing(Subject entity, String detail) {
            this(entity, entity.name(), detail);
        }
    }

    /// The icon and view of a kind of entity.
    ///
    /// @param home the view that lists entities of this kind
    public record Kind(Ikon icon, View.Place home) {
        /// Returns an entity's kind; entities without a view of their own get the kind of a member.
        public static Kind of(Subject entity) {
            return switch (entity) {
                case Entity.Instance _ ->
                        new Kind(MaterialDesignC.CUBE_OUTLINE, View.Place.INSTANCES);
                case Entity.Group _ -> new Kind(MaterialDesignG.GROUP, View.Place.GROUPS);
                case Entity.ExpectedMember _ ->
                        new Kind(MaterialDesignS.SERVER_PLUS, View.Place.MAP);
                case Entity.Volume volume -> of(new Entity.StoragePool(volume.pool()));
                case Entity.Operation _ ->
                        new Kind(MaterialDesignP.PROGRESS_CLOCK, View.Place.OPERATIONS);
                case Entity.Warning _ ->
                        new Kind(MaterialDesignA.ALERT_OUTLINE, View.Place.WARNINGS);
                case Entity.Certificate _ ->
                        new Kind(MaterialDesignC.CERTIFICATE_OUTLINE, View.Place.CERTIFICATES);
                default ->
                        ResourceViews.of(entity)
                                .map(view -> new Kind(view.icon(), view.place()))
                                .orElse(new Kind(MaterialDesignS.SERVER, View.Place.MEMBERS));
            };
        }
    }

    @Override
    public Stream<SearchHit> find(SearchQuery query, Messages messages) {
        if (query.isEmpty()) {
            return Stream.empty();
        }
        var scan = new Scan(query.withoutTags(), messages);
        var found = things.apply(messages);
        for (var tag : query.tags()) {
            found = found.filter(thing -> thing.hasTag(tag));
        }
        found.forEach(scan::add);
        return scan.ranking.stream();
    }

    private static Stream<Thing> things(ShownCluster cluster, Messages messages) {
        var image = cluster.image().get();
        var members =
                image.members().stream()
                        .map(member ->
                                new Thing(
                                        new Entity.Member(member.name()),
                                        messages.text(States.name(member))));
        var instances =
                image.instances().stream()
                        .map(instance ->
                                new Thing(
                                        new Entity.Instance(instance.project(), instance.name()),
                                        instance.name(),
                                        instance.location(),
                                        instance.expandedConfig()));
        var groups =
                image.groups().stream()
                        .map(group ->
                                new Thing(new Entity.Group(group.name()), group.description()));
        var joins = cluster.expected();
        var now = messages.moments().now();
        var expected =
                joins.all().stream()
                        .map(member ->
                                new Thing(
                                        new Entity.ExpectedMember(member.name()),
                                        messages.text(joins.state(member, now))));
        var resources = ResourceViews.ALL.stream().flatMap(view -> resources(view, image));
        return Stream.of(members, instances, groups, expected, resources).flatMap(things -> things);
    }

    private static <T> Stream<Thing> resources(ResourceView<T> view, ClusterImage image) {
        return view.kind().in(image).stream()
                .map(one -> new Thing(view.kind().subject(one), view.name(one), view.detail(one)));
    }

    /// One pass over all entities for one query. Words that occur in an entity's name select the
    /// entity; the remaining words select the action.
    private final class Scan {
        private final SearchQuery query;
        private final Messages messages;
        private final Ranking ranking = new Ranking();

        /// Caches the matching actions by the query without the words that occur in an entity's
        /// name. That remainder is the same for most entities.
        private final Map<SearchQuery, List<Match>> matches = new HashMap<>();

        private record Match(Action action, String title, int distance) {}

        Scan(SearchQuery query, Messages messages) {
            this.query = query;
            this.messages = messages;
        }

        void add(Thing thing) {
            var rest = query.without(thing.name());
            if (rest.isEmpty()) {
                addItself(thing);
            } else if (isInChosenProject(thing.entity())) {
                int further = query.hasWord(thing.name()) ? 0 : PARTLY_NAMED;
                for (var match : matches.computeIfAbsent(rest, this::actionsMatching)) {
                    addAction(thing, match, match.distance() + further);
                }
            }
        }

        private void addItself(Thing thing) {
            int distance = query.distance(thing.name()).orElseThrow();
            if (ranking.accepts(distance)) {
                var icon = Kind.of(thing.entity()).icon();
                ranking.add(
                        new SearchHit(
                                icon,
                                shell.projects().qualify(thing.name(), thing.entity().project()),
                                thing.detail(),
                                distance,
                                () -> show(thing)));
            }
        }

        /// Adds a search hit for an action. Checks the rank first, since testing whether the action
        /// applies must read the cluster state.
        private void addAction(Thing thing, Match match, int distance) {
            var action = match.action();
            var entity = thing.entity();
            if (ranking.accepts(distance) && action.offered().test(entity) && !isSelected(thing)) {
                ranking.add(
                        new SearchHit(
                                action.icon(),
                                match.title(),
                                subject(thing),
                                distance,
                                () -> shell.perform(action, entity)));
            }
        }

        /// Returns the entity's qualified name. For a volume it includes the pool and member, since
        /// the name is unique only there.
        private String subject(Thing thing) {
            var name = shell.projects().qualify(thing.name(), thing.entity().project());
            return thing.entity() instanceof Entity.Volume ? name + " · " + thing.detail() : name;
        }

        private List<Match> actionsMatching(SearchQuery rest) {
            int further = rest.equals(query) ? NAMELESS : FURTHER;
            var found = new ArrayList<Match>();
            for (var action : shell.actions().all()) {
                var title = messages.text(action.title());
                // Matches the action's title without the ellipsis that indicates a dialog.
                rest.distance(title.replace("…", ""))
                        .ifPresent(distance ->
                                found.add(new Match(action, title, distance + further)));
            }
            return found;
        }
    }

    /// Returns whether an entity passes the project filter. Only instances are filtered: other
    /// kinds may belong to the default project and be used by the selected one.
    private boolean isInChosenProject(Subject entity) {
        return !(entity instanceof Entity.Instance) || shell.projects().shows(entity.project());
    }

    /// Returns whether the entity is selected; its actions then come from another search source.
    private boolean isSelected(Thing thing) {
        return shell.selection().entity().get().equals(Optional.of(thing.entity()));
    }

    private void show(Thing thing) {
        show(thing.entity(), shell);
    }

    /// Returns whether a view shows entities of the given entity's kind.
    public static boolean appearsIn(Subject entity, View view) {
        return view.place() == Kind.of(entity).home()
                || switch (entity) {
                    case Entity.Member _, Entity.Instance _ -> view.place() == View.Place.MAP;
                    case Entity.ExpectedMember _ -> view.place() == View.Place.CERTIFICATES;
                    default -> false;
                };
    }

    /// Selects an entity and opens the inspector, first switching project and view if they do not
    /// show it.
    public static void show(Subject entity, Shell shell) {
        // Does not switch the project filter for an entity of the default project, other than an
        // instance: the selected project may use that project's images, profiles, networks and
        // volumes.
        boolean mayBeShared =
                !(entity instanceof Entity.Instance) && entity.project().equals(Project.DEFAULT);
        if (!mayBeShared && !shell.projects().shows(entity.project())) {
            shell.projects().chosen().set(entity.project());
        }
        if (shell.views().shown().get().filter(view -> appearsIn(entity, view)).isEmpty()) {
            shell.views().show(Kind.of(entity).home());
        }
        // Selects a volume's storage pool in place of the volume, since volumes are listed with
        // their pool.
        shell.selection()
                .select(
                        entity instanceof Entity.Volume volume
                                ? new Entity.StoragePool(volume.pool())
                                : entity);
        shell.inspectorOpen().set(true);
    }
}
