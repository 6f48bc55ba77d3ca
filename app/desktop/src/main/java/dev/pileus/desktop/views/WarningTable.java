package dev.pileus.desktop.views;

import dev.pileus.api.Warning;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Tone;
import java.util.List;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/// The warnings of all members, in the columns of `incus warning list`.
final class WarningTable implements TableDefinition<Warning> {
    private static final String NEW = "new";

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
    public List<Column<Warning>> columns() {
        return List.of(
                Column.of("type", Warning::type).dotted(States::tone),
                Column.of("severity", Warning::severity),
                Column.of("status", Warning::status),
                Column.number("times", Warning::count),
                Column.moment("seen", Warning::lastSeenAt),
                Column.of("location", Warning::location),
                Column.of("project", Warning::project).spare(),
                Column.of("message", Warning::lastMessage));
    }

    @Override
    public String filter() {
        return "severity:high";
    }

    @Override
    public List<Warning> rows(ClusterImage image) {
        return image.warnings();
    }

    @Override
    public Entity entity(Warning row) {
        return new Entity.Warning(row.uuid());
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        long fresh = image.warnings().stream().filter(one -> one.status().equals(NEW)).count();
        return CountBadge.attention(fresh, Tone.CAUTION);
    }
}
