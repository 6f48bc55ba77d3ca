package dev.pileus.model.change;

import dev.pileus.model.cluster.Subject;

/// A subject without entitlements of its own. Any change of it needs the right to edit its parent.
public interface NestedSubject extends Subject {
    Subject parent();
}
