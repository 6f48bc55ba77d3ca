package dev.pileus.model.change;

/// A plan that can continue an interrupted run of the same request. Its plan file can then be
/// applied again, although the run has changed the cluster.
public interface Resuming {
    /// Returns whether it continues such a run, and loses nothing beyond what was accepted for it.
    boolean resumes();
}
