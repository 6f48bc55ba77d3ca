package dev.pileus.domain.backups;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.InstancesService;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.InstanceRunner;

/// Reads this member's instances for exports and for copies to other servers.
public record InstanceAccess(
        Database database,
        InstancesService service,
        SnapshotsService snapshots,
        InstanceVolumes volumes,
        InstanceRunner power,
        KeyedLocks locks) {
    /// Reloads an instance whose lock is held.
    ///
    /// @throws ApiException 404 if it is incomplete, deleted or on another member
    public StoredInstance reload(long id) {
        return database.readLatest(reader -> Instances.find(reader, id))
                .filter(found -> found.whole() && service.isHere(found))
                .orElseThrow(() -> new ApiException(404, "Instance not found"));
    }

    public boolean isUp(StoredInstance instance) {
        return power.power(instance).isUp();
    }
}
