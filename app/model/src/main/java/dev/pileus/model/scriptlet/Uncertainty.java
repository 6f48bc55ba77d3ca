package dev.pileus.model.scriptlet;

/// Why the member that a scriptlet chooses is not certain.
public enum Uncertainty {
    /// It reads load, free memory or other figures that change before the server runs it.
    FIGURES,
    /// It depends on the order of members with equally many instances, which Incus does not keep
    /// among more than twelve candidates.
    TIES,
    /// It depends on where other instances are, and the server may move several at once.
    PARALLEL,
    /// It depends on how fast the earlier moves are: Incus counts each twice for five seconds.
    PACE,
    /// It depends on where earlier instances have gone, which is not certain.
    EARLIER,
    /// It depends on the order of projects, which the API does not show.
    PROJECT_ORDER,
    /// Only the likeliest order of candidates was tried, for lack of steps.
    UNCHECKED,
    /// It does so much that the server may stop it.
    HEAVY,
    /// It has not ended within the allowance of steps.
    TOO_LONG,
    /// It asks for the state or resources of a member that has not reported them.
    UNREAD_MEMBER,
    /// It asks for instances or projects, which could not all be read.
    UNREAD_CLUSTER,
    /// It does not compile here, e.g. because it calls a function of a newer server.
    UNREADABLE
}
