package dev.pileus.domain.events;

import java.util.LinkedHashMap;
import java.util.Map;

/// An event that reports an action on an object, such as its creation.
///
/// @param action such as `certificate-created` (contract 6)
/// @param source URL of the object
/// @param project empty for what belongs to no project
/// @param context additional details, such as `old_name`
public record LifecycleEvent(
        String action, String source, String project, Map<String, String> context) {
    public LifecycleEvent {
        context = Map.copyOf(context);
    }

    public static LifecycleEvent of(String action, String source) {
        return new LifecycleEvent(action, source, "", Map.of());
    }

    /// Returns a copy that belongs to the given project.
    public LifecycleEvent in(String newProject) {
        return new LifecycleEvent(action, source, newProject, context);
    }

    /// Returns a copy with an additional context entry.
    public LifecycleEvent with(String key, String value) {
        var more = new LinkedHashMap<>(context);
        more.put(key, value);
        return new LifecycleEvent(action, source, project, more);
    }
}
