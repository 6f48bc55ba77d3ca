package dev.pileus.desktop.resources.edits;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.instances.forms.ConfigForms;
import dev.pileus.model.change.Consent;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Provides the inspector's YAML configuration tab for what has no form: members, images and the
/// resources of registered collections.
public final class ConfigTabs {
    private final ClusterContext context;

    private final Map<Subject, ConfigEditor> editors = new HashMap<>();

    public ConfigTabs(ClusterContext context) {
        this.context = context;
    }

    /// Adds the YAML configuration tab to the inspector until `lifetime` ends. Unsent edits are
    /// kept when the tab closes.
    public void addTo(Inspector inspector, Lifetime lifetime) {
        context.plans()
                .onSuccess(change -> {
                    if (change instanceof SharedEdit edit) {
                        Optional.ofNullable(editors.get(edit.subject()))
                                .ifPresent(editor -> editor.applied(edit));
                    }
                });
        inspector.add(
                new DetailTab(
                        "config",
                        Phrase.of("config.title"),
                        entity ->
                                !ConfigForms.hasForm(entity)
                                        && ConfigEditor.document(entity, context, Consent.NONE)
                                                .isPresent(),
                        entity -> editors.computeIfAbsent(entity, this::editor)),
                lifetime);
    }

    private ConfigEditor editor(Subject entity) {
        var editor = new ConfigEditor(entity, context);
        var loss = Phrase.of("config.unfinished", entity.name());
        context.shell().unfinished().add(loss, editor::isChanged, context.lifetime());
        return editor;
    }
}
