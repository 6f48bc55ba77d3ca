package dev.pileus.model.change;

/// Marks a plan that works on the hosts and not through the API. No lifecycle event tells of it, so
/// the runner also reports its success to the history.
public interface HostChange {}
