package dev.pileus.desktop.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.instances.forms.FormTarget;
import dev.pileus.model.resources.edits.SharedEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/// The forms of one connection. Keeps each draft until it is saved or discarded. FX thread only.
public final class ConfigForms {
    private final ClusterContext context;
    private final Map<Subject, FormEditor> editors = new HashMap<>();
    private final List<Function<FormEditor, Content>> parts = new ArrayList<>();
    private final ObjectProperty<ConfigKeys> metadata = new SimpleObjectProperty<>(ConfigKeys.NONE);
    private boolean requested;

    public ConfigForms(ClusterContext context) {
        this.context = context;
        context.plans()
                .onSuccess(change -> {
                    if (change instanceof SharedEdit edit) {
                        Optional.ofNullable(editors.get(edit.subject()))
                                .ifPresent(editor -> editor.saved(edit.write().changes()));
                    }
                });
    }

    public static boolean hasForm(Subject subject) {
        return FormTarget.of(subject).isPresent();
    }

    /// Adds content below the resources of instances and profiles.
    public void addPart(Function<FormEditor, Content> part) {
        parts.add(part);
    }

    /// Returns the form of a subject that [has one][#hasForm].
    public Content pane(Subject subject) {
        return (messages, lifetime) -> {
            var editor = editor(subject);
            editor.open(lifetime);
            return new FormPane(editor, parts, messages, lifetime).node();
        };
    }

    public FormEditor editor(Subject subject) {
        return editors.computeIfAbsent(
                subject,
                _ -> new FormEditor(FormTarget.of(subject).orElseThrow(), context, metadata));
    }

    /// Returns the metadata known so far. The first call begins to read it.
    ConfigKeys metadata() {
        var image = context.image();
        if (!requested
                && image.capabilities().describesKeys()
                && metadata.get().equals(ConfigKeys.NONE)) {
            requested = true;
            context.start(
                    "read the keys for the search",
                    () -> context.server().server().configKeys(image.server()),
                    metadata::set,
                    _ -> {
                        // The search keeps the common keys. A form reads again and reports the
                        // fault.
                    });
        }
        return metadata.get();
    }
}
