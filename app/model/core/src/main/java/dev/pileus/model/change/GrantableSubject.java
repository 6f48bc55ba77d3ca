package dev.pileus.model.change;

import dev.pileus.model.cluster.Subject;

/// A subject of a project on which LXD grants entitlements.
public interface GrantableSubject extends Subject {
    /// Returns LXD's entity type, such as `network_acl`.
    String entityType();
}
