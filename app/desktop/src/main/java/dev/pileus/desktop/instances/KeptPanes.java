package dev.pileus.desktop.instances;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.model.cluster.InstanceKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import javafx.scene.Node;

/// Keeps a pane per instance beyond its tab while it has work, such as a shell or an unsaved file.
final class KeptPanes {
    private final Lifetime connection;
    private final BiFunction<InstanceKey, Lifetime, Kept> create;
    private final Map<InstanceKey, Kept> panes = new HashMap<>();

    record Kept(Node node, BooleanSupplier busy, Lifetime lifetime) {
        private void closeIfIdle() {
            if (!busy.getAsBoolean()) {
                lifetime.close();
            }
        }
    }

    KeptPanes(Lifetime connection, BiFunction<InstanceKey, Lifetime, Kept> create) {
        this.connection = connection;
        this.create = create;
    }

    /// Returns the instance's pane if it is still busy, otherwise a new one.
    Node open(InstanceKey instance, Lifetime shown) {
        Optional.ofNullable(panes.get(instance)).ifPresent(Kept::closeIfIdle);
        var pane =
                panes.computeIfAbsent(
                        instance,
                        _ -> {
                            var lifetime = connection.child();
                            lifetime.atEnd(() -> panes.remove(instance));
                            return create.apply(instance, lifetime);
                        });
        shown.atEnd(pane::closeIfIdle);
        return pane.node();
    }
}
