package dev.pileus.runtime.storage.labels;

import java.util.Map;
import java.util.Set;

/// The labelled objects of one pool, by ID: datasets and their snapshots, or logical volumes. An
/// object gets its label in the step that creates it. Calls are serialized by [Catalog].
public interface LabelStore {
    /// Reads all labels from the host. Objects without a label are left out.
    Map<String, Label> labels();

    /// Creates an empty object.
    ///
    /// @param bytes its size or quota; 0 for the default
    void create(String id, Label label, long bytes);

    /// Creates a snapshot of a writable object.
    void snapshot(String origin, String id, Label label);

    /// Creates a writable object with the contents of any other. It may create further objects with
    /// [Label#UNUSED].
    void clone(String origin, String id, Label label);

    /// Changes the labels of objects, atomically for each.
    ///
    /// @param objects with their present labels
    void relabel(Map<String, Label> objects, Label label);

    /// Destroys the objects with [Label#UNUSED] that are neither busy nor needed by others.
    ///
    /// @param unused those that are known to have that label, without the spared ones
    /// @param spared working copies that are in use
    /// @return the objects that were destroyed
    Set<String> destroyUnused(Set<String> unused, Set<String> spared);
}
