package dev.pileus.desktop.definitions.warnings;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.definitions.warnings.WarningChange.Kind;
import dev.pileus.model.definitions.warnings.WarningRequest;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Registers the actions that acknowledge and delete the selected warnings.
public final class WarningActions {
    private final ClusterContext context;

    public WarningActions(ClusterContext context) {
        this.context = context;
    }

    /// Registers the actions until the connection ends.
    public void offer() {
        context.offer(
                action(
                        "warning.acknowledge",
                        Phrase.of("warnings.do.acknowledge"),
                        MaterialDesignC.CHECK,
                        Kind.ACKNOWLEDGE));
        context.offer(
                action(
                                "warning.delete",
                                Phrase.of("warnings.do.delete"),
                                MaterialDesignD.DELETE,
                                Kind.DELETE)
                        .on("Delete")
                        .dangerous());
    }

    private Action action(String id, Phrase title, Ikon icon, Kind kind) {
        return Action.of(
                id,
                title,
                icon,
                entity -> appliesTo(kind, entity),
                entity -> context.plans().run(new WarningRequest(kind, uuids(entity))));
    }

    private boolean appliesTo(Kind kind, Subject entity) {
        var uuids = Set.copyOf(uuids(entity));
        return !uuids.isEmpty()
                && context.image().warnings().stream()
                        .anyMatch(warning ->
                                uuids.contains(warning.uuid()) && kind.appliesTo(warning));
    }

    private static List<String> uuids(Subject entity) {
        return entity.all().stream()
                .filter(Entity.Warning.class::isInstance)
                .map(Subject::name)
                .toList();
    }
}
