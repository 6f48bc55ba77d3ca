package dev.pileus.runtime.storage.labels;

import java.util.Map;
import java.util.Set;

/// The labelled objects of one pool, by ID: datasets and their snapshots, or logical volumes. An
/// object gets its label in the step that creates it. Calls are serialized by [Catalog].
public interface LabelStore {
    /// Reads the labels of all datasets or logical volumes from the host, by ID. Those without a
    /// label are left out.
    Map<String, Label> labels();

    /// Creates an empty dataset or logical volume with a label.
    ///
    /// @param bytes its size or quota; 0 for the default
    void create(String id, Label label, long bytes);

    /// Creates a labelled snapshot of a writable dataset or logical volume.
    void snapshot(String origin, String id, Label label);

    /// Creates a writable clone of a dataset, logical volume or snapshot. It may also create
    /// intermediate snapshots, labelled [Label#UNUSED].
    void clone(String origin, String id, Label label);

    /// Changes the labels of datasets or logical volumes, atomically for each.
    ///
    /// @param objects their IDs with their present labels
    void relabel(Map<String, Label> objects, Label label);

    /// Destroys the datasets or logical volumes labelled [Label#UNUSED] that are not busy and have
    /// no dependents.
    ///
    /// @param unused the IDs that are known to have that label, without the spared ones
    /// @param spared working copies that are in use
    /// @return the IDs that were destroyed
    Set<String> destroyUnused(Set<String> unused, Set<String> spared);
}
