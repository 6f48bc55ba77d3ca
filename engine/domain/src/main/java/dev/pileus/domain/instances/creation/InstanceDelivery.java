package dev.pileus.domain.instances.creation;

import dev.pileus.api.NewInstance;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.operations.Progress;

/// Builds and starts new instances on other members, and transfers locally built ones to them.
public interface InstanceDelivery {
    /// Moves the instance to the named member. If this throws, the instance remains on this member.
    void take(Held held, StoredInstance instance, String member, Progress progress)
            throws InterruptedException;

    /// Asks the member that a new instance was placed on to build it, and waits for the result.
    void build(StoredInstance instance, NewInstance wanted);

    /// Asks the named member to start the instance.
    void start(StoredInstance instance, String member);
}
