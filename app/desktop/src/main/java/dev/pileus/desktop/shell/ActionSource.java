package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The search source for actions: the global ones, and those offered for the current selection.
final class ActionSource implements SearchSource {
    /// The IDs of the global actions that an empty query suggests in a cluster, the most used
    /// first.
    private static final List<String> USUAL =
            List.of(
                    "instance.create",
                    "rolling.start",
                    "backups.do.run",
                    "member.add",
                    "cluster.balance",
                    "fleet.show");

    /// Further words that find an action, in any language, by its ID.
    private static final Map<String, String> SYNONYMS =
            Map.of("services.hosts", " ssh host access");

    /// The most actions of the selection that an empty query suggests.
    private static final int OF_SELECTION = 5;

    private final Shell shell;

    ActionSource(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Stream<SearchHit> find(SearchQuery query, Messages messages) {
        if (query.isEmpty() && shell.clusters().open().get().isPresent()) {
            return suggestions(query, messages);
        }
        var targets =
                Stream.concat(
                        shell.selection().entity().get().stream(), Stream.of(new Entity.Console()));
        return targets.flatMap(target ->
                shell.actions().offeredFor(target).stream()
                        .flatMap(action -> hit(action, target, query, messages)));
    }

    /// Suggests nothing destructive, since Enter runs the first hit.
    private Stream<SearchHit> suggestions(SearchQuery query, Messages messages) {
        var hits = new ArrayList<SearchHit>();
        shell.selection()
                .entity()
                .get()
                .ifPresent(selected ->
                        shell.actions().offeredFor(selected).stream()
                                .filter(action -> !action.danger())
                                .limit(OF_SELECTION)
                                .flatMap(action -> hit(action, selected, query, messages))
                                .forEach(hits::add));
        var console = new Entity.Console();
        shell.actions().offeredFor(console).stream()
                .filter(action -> USUAL.contains(action.id()))
                .sorted(Comparator.comparingInt(action -> USUAL.indexOf(action.id())))
                .flatMap(action -> hit(action, console, query, messages))
                .forEach(hits::add);
        return hits.stream();
    }

    private Stream<SearchHit> hit(
            Action action, Subject target, SearchQuery query, Messages messages) {
        var title = messages.text(action.title());
        var name =
                target.all().size() > 1
                        ? messages.text("inspector.several", target.all().size())
                        : shell.projects().qualify(target.name(), target.project());
        // Ignores the selected entity's name in the query when matching the action's title, so
        // that "stop web1" ranks the Stop action the same whether or not web1 is selected.
        var rest =
                target.all().size() == 1 && query.hasWord(target.name())
                        ? query.without(target.name())
                        : query;
        var byTitle = rest.distance(title.replace("…", ""));
        return (byTitle.isPresent() && !rest.isEmpty()
                        ? byTitle
                        : query.distance(
                                title + " " + name + SYNONYMS.getOrDefault(action.id(), "")))
                .stream()
                        .mapToObj(distance ->
                                new SearchHit(
                                        action.icon(),
                                        title,
                                        name,
                                        distance,
                                        () -> shell.perform(action, target)));
    }
}
