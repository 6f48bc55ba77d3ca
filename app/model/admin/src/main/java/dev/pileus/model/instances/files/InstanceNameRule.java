package dev.pileus.model.instances.files;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// Checks the name of a new instance while it is typed.
public final class InstanceNameRule {
    private InstanceNameRule() {}

    /// Returns whether servers accept a name for an instance.
    public static boolean accepts(String name) {
        return name.matches("[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?");
    }

    /// Returns why a name cannot be used; empty if it can, or if nothing has been typed.
    public static Optional<Phrase> problem(ClusterImage cluster, String project, String name) {
        if (cluster.instance(new InstanceKey(project, name)).isPresent()) {
            return Optional.of(Phrase.of("instances.name.taken", name));
        }
        return name.isEmpty() || accepts(name)
                ? Optional.empty()
                : Optional.of(Phrase.of("instances.name.bad"));
    }
}
