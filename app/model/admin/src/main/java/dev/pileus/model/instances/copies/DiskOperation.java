package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.InstanceKey;
import java.util.List;

/// One background operation on the root disk of an instance. Implemented by records.
interface DiskOperation {
    /// Checks what the cached state may lack, before the instance is stopped.
    ///
    /// @throws StepPlan.FailedException if the operation would fail, or do more than was shown
    void check(ServerApi server, Instance now);

    /// Returns what the mark says while the instance is stopped for this operation.
    default Purpose purpose() {
        return Purpose.of(Work.DISK);
    }

    Accepted begin(ServerApi server, InstanceKey instance);

    List<Postcondition> postconditions(InstanceKey instance);
}
