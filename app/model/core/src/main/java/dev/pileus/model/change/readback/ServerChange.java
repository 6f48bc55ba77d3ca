package dev.pileus.model.change.readback;

/// Marks the task of a step whose result is on the server, and so may exist although the answer is
/// lost. An export, for example, has no result without its answer.
public interface ServerChange {}
