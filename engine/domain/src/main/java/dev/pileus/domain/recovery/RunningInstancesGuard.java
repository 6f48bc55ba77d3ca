package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.instances.Containers;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MemberHooks;

/// Refuses a join while instances run, since it drops their rows and takes their networks down.
public record RunningInstancesGuard(Database database, Containers containers)
        implements MemberHooks {
    @Override
    public MemberHooks beforeJoin() {
        var running =
                database.read(Instances::all).stream()
                        .map(StoredInstance::handle)
                        .filter(handle -> containers.power(handle).isUp())
                        .toList();
        if (!running.isEmpty()) {
            throw new ApiException(
                    400,
                    "Stop the instances of this server before it joins a cluster: "
                            + String.join(", ", running));
        }
        return this;
    }
}
