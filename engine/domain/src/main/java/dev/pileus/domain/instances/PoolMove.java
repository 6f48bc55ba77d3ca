package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.projects.Projects;

/// Moves the files of stopped instances to another storage pool on this member. Thread-safe.
public final class PoolMove {
    private final Database database;
    private final InstanceVolumes volumes;
    private final FolderMoves moves;

    public PoolMove(Database database, InstanceVolumes volumes, VolumeFolders folders) {
        this.database = database;
        this.volumes = volumes;
        this.moves = new FolderMoves(database, folders);
    }

    /// Copies the instance and its snapshots, switches the root disk's pool in one write, and only
    /// then deletes the originals.
    ///
    /// @throws ApiException 400 if the pool is not ready on this member
    public void move(Held held, StoredInstance instance, String pool) throws InterruptedException {
        demandPool(instance, pool);
        var from = volumes.of(instance).folders();
        var to = volumes.of(instance, pool).folders();
        moves.copy(held, from, to);
        moves.move(
                held,
                from,
                to,
                reader ->
                        changed(
                                reader,
                                instance,
                                InstanceVolumes.rootedOn(
                                        pool, instance.own(), instance.expandedDevices())),
                reader -> changed(reader, instance, instance.own()));
    }

    private void demandPool(StoredInstance instance, String pool) {
        if (!database.read(reader -> Instances.pools(reader, instance.member())).contains(pool)) {
            throw new ApiException(
                    400,
                    "There is no storage pool \"%s\" that is ready on this member".formatted(pool));
        }
    }

    private static Batch changed(Reader reader, StoredInstance instance, InstanceUpdate wanted) {
        var now = Instances.latest(reader, instance);
        var project = Projects.known(reader, now.project());
        return InstanceStatements.update(
                now,
                project.id(),
                wanted,
                InstanceRules.profiles(reader, project, wanted.profiles()));
    }
}
