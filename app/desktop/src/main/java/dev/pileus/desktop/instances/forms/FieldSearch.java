package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.search.Search;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.forms.FormCatalog;
import dev.pileus.model.instances.forms.FormTarget;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds the fields of forms: `memory` for the selection and then for any instance, `web1 memory`
/// for the resource of that name.
///
/// @param open shows the form of a subject
record FieldSearch(ClusterContext context, ConfigForms forms, Consumer<Subject> open)
        implements Search.SearchSource {
    private static final int SHORTEST_WORD = 2;
    private static final int MOST_SUBJECTS = 8;

    /// The distances added so that actions come first, and fields of unnamed instances last.
    private static final int COMMON = 2;

    private static final int RARE = 8;
    private static final int NAMELESS = 110;

    @Override
    public Stream<SearchHit> find(SearchQuery query, Messages messages) {
        if (query.words().stream().noneMatch(word -> word.length() >= SHORTEST_WORD)) {
            return Stream.empty();
        }
        var named =
                subjects()
                        .filter(one -> query.hasWord(one.name()))
                        .limit(MOST_SUBJECTS)
                        .flatMap(one ->
                                hits(
                                        one,
                                        new SearchQuery(
                                                query.words().stream()
                                                        .filter(word ->
                                                                !word.equalsIgnoreCase(one.name()))
                                                        .toList()),
                                        0,
                                        messages));
        var selected = context.shell().selection().entity().get();
        var own = selected.stream().flatMap(one -> hits(one, query, 0, messages));
        var others =
                subjects()
                        .filter(one -> !selected.equals(Optional.of(one)))
                        .limit(MOST_SUBJECTS)
                        .flatMap(one -> hits(one, query, NAMELESS, messages).limit(1));
        return Stream.of(named, own, others).flatMap(hits -> hits);
    }

    private Stream<Subject> subjects() {
        var image = context.image();
        var instances =
                image.instances().stream()
                        .filter(one -> context.shell().projects().shows(one.project()))
                        .map(one -> new Entity.Instance(one.project(), one.name()));
        return Stream.concat(
                instances,
                ResourceKinds.ALL.stream()
                        .flatMap(kind -> subjects(kind, image))
                        .filter(ConfigForms::hasForm));
    }

    private static <T> Stream<Subject> subjects(ResourceKind<?, T, ?> kind, ClusterImage image) {
        return kind.in(image).stream().map(kind::subject);
    }

    private Stream<SearchHit> hits(
            Subject subject, SearchQuery query, int further, Messages messages) {
        var target = FormTarget.of(subject);
        if (query.isEmpty() || target.isEmpty()) {
            return Stream.empty();
        }
        var catalog = new FormCatalog(target.get(), forms.metadata(), context.image());
        var name = context.shell().projects().qualify(subject.name(), subject.project());
        var hits = new ArrayList<SearchHit>();
        for (var key : catalog.keys()) {
            var title = messages.text(key.title());
            boolean common = catalog.isCommon(key);
            query.distance(title + " " + key.name())
                    .ifPresent(distance ->
                            hits.add(
                                    new SearchHit(
                                            EntitySource.Kind.of(subject).icon(),
                                            title,
                                            common ? name + " · " + key.name() : name,
                                            distance + further + (common ? COMMON : RARE),
                                            () -> {
                                                open.accept(subject);
                                                forms.editor(subject).reveal(key.name());
                                            })));
        }
        return hits.stream();
    }
}
