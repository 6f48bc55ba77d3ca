package dev.pileus.model.change;

import dev.pileus.model.cluster.ClusterImage;

/// Something that a plan relies on and the cached state lacks. Implement it as a record:
/// [PlanFacts] finds the value by equality.
public interface Need<T> {
    /// Reads the value; blocks, and changes nothing. A value that a plan can do without is an
    /// `Optional`; any other failure is thrown.
    T read(Sources sources, ClusterImage image);
}
