package dev.pileus.model.forecast.placement;

/// Why the member that a scriptlet chooses is not certain.
public enum Uncertainty {
    /// The scriptlet reads load, free memory or other figures that change before the server runs
    /// it.
    FIGURES,
    /// The scriptlet's choice depends on the order of candidates with equal instance counts. That
    /// order is unpredictable with more than twelve candidates, since Incus' sort is then unstable.
    TIES,
    /// The scriptlet's choice depends on where other instances are, and the server may move several
    /// at once.
    PARALLEL,
    /// The scriptlet's choice depends on how fast the earlier moves are: Incus counts each moved
    /// instance twice for five seconds.
    PACE,
    /// The scriptlet's choice depends on the targets of earlier instances, which are uncertain.
    EARLIER,
    /// The scriptlet's choice depends on the order in which the server processes projects, which
    /// the API does not show.
    PROJECT_ORDER,
    /// The scriptlet was simulated only with the likeliest order of candidates, because the step
    /// budget ran low.
    UNCHECKED,
    /// The scriptlet does so much work that the server may abort it.
    HEAVY,
    /// The simulated scriptlet has not ended within its budget of interpreter steps.
    TOO_LONG,
    /// The scriptlet asks for the state or resources of a member that has not reported them.
    UNREAD_MEMBER,
    /// The scriptlet asks for instances or projects, which the console could not read completely.
    UNREAD_CLUSTER,
    /// The scriptlet does not compile in the console, e.g. because it calls a function of a newer
    /// server.
    UNREADABLE
}
