package dev.pileus.desktop.settings.placement;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.settings.ClusterSettingsView;
import dev.pileus.desktop.settings.SettingsTab;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.settings.placement.TrialCase;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// Supplies the scriptlet editor to the cluster settings. FX thread only.
public final class ScriptletEditor {
    private ScriptletEditor() {}

    /// Adds the scriptlet editor to the Placement tab, and registers an action that opens it. No
    /// nodes are built until then.
    public static ClusterSettingsView addTo(ClusterSettingsView settings, ClusterContext context) {
        context.offer(
                Action.of(
                                "placement.open",
                                Phrase.of("placement.open"),
                                MaterialDesignT.TUNE,
                                Entity.Console.class::isInstance,
                                _ -> SettingsTab.PLACEMENT.show(context.shell()))
                        .in(Action.Section.NONE));
        return settings.withScriptlet(editor -> {
            var occasion = new SimpleObjectProperty<Optional<TrialCase>>(Optional.empty());
            return (messages, lifetime) ->
                    new ScriptletPane(context, editor, occasion, messages, lifetime).node();
        });
    }
}
