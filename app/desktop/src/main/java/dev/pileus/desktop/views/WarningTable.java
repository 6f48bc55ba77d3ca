package dev.pileus.desktop.views;

import dev.pileus.api.Warning;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.definitions.warnings.WarningGroup;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/// The warnings of all members, the most urgent first. Repeats share a row.
final class WarningTable implements TableDefinition<WarningGroup> {

    @Override
    public View.Place place() {
        return View.Place.WARNINGS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignA.ALERT_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.WARNINGS;
    }

    @Override
    public List<Column<WarningGroup>> columns() {
        return List.of(
                shared("type", Warning::type).dotted(row -> States.tone(row.first())),
                named("status", Warning::status),
                named("severity", Warning::severity),
                Column.number("times", WarningGroup::count).spare(),
                Column.moment("seen", WarningGroup::lastSeenAt).spare(),
                Column.word("location", WarningTable::location, _ -> ""),
                shared("project", Warning::project).spare(),
                shared("message", Warning::lastMessage));
    }

    private static Column<WarningGroup> shared(String id, Function<Warning, String> value) {
        return Column.of(id, value.compose(WarningGroup::first));
    }

    private static Column<WarningGroup> named(String id, Function<Warning, String> value) {
        var raw = value.compose(WarningGroup::first);
        return Column.word(id, raw.andThen(States::ofWarning), raw);
    }

    private static Phrase location(WarningGroup row) {
        int members = row.locations().size();
        return members == 1
                ? Phrase.verbatim(row.first().location())
                : Phrase.of("views.warnings.members", members);
    }

    @Override
    public String filter() {
        return "severity:high";
    }

    @Override
    public List<WarningGroup> rows(ClusterImage image) {
        return WarningGroup.of(image.warnings());
    }

    @Override
    public List<WarningGroup> rowsToFilter(ClusterImage image) {
        return rows(image).stream().flatMap(row -> row.split().stream()).toList();
    }

    @Override
    public Entity entity(WarningGroup row) {
        return Entity.of(
                        row.warnings().stream()
                                .<Entity>map(one -> new Entity.Warning(one.uuid()))
                                .toList())
                .orElseThrow();
    }

    @Override
    public Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.of((messages, _) ->
                Widgets.uncut(messages.text("views.warnings.order"), "quiet-text"));
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        var fresh = rows(image).stream().filter(WarningGroup::isNew).toList();
        boolean urgent = fresh.stream().anyMatch(WarningGroup::needsAttention);
        return new CountBadge(fresh.size(), urgent ? Tone.CAUTION : Tone.NEUTRAL);
    }
}
