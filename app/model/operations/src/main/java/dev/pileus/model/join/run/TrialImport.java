package dev.pileus.model.join.run;

import static dev.pileus.client.InternalCalls.literal;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// Imports the old disks on a standalone server, which shows that they can be recovered and hold
/// the right instances, and makes the server forget them again. A server that kept the records
/// could start those instances without their profiles' devices, and would write the records of a
/// wrong disk over those of the right one. Methods block.
///
/// @param there the context of that server
record TrialImport(JoinIntent intent, StepContext there) {

    /// Runs the trial. After a failure, the server forgets the adopted pools too, so that the next
    /// attempt may name other sources.
    ///
    /// @throws FailedException if a disk holds a namesake of an instance
    void run(List<NewStoragePool> pools) {
        var server = there.server();
        var registration = new PoolRegistration(server);
        var unknown = RecoveryScan.of(server, pools).volumes().stream().map(DataItem::of).toList();
        try {
            RecoveryScan.importAll(server, pools);
            intent.requireSameInstances(server, Phrase.of("joining.run.otherInstance.beforeJoin"));
            pools.forEach(pool -> registration.guard(pool.name()));
        } catch (ClientException | FailedException failure) {
            forget(unknown);
            intent.adopted().forEach(registration::forget);
            throw failure;
        }
        forget(unknown);
    }

    /// Drops the records that an interrupted attempt has left, before a change can rewrite the
    /// `backup.yaml` of their instances. Only an adopted pool is known to have no others.
    void forgetEarlier() {
        var imported = intent.onAdoptedPools();
        var keys =
                imported.stream()
                        .filter(item -> item.type() == DataItem.Type.INSTANCE)
                        .map(DataItem::key)
                        .toList();
        there.server().instances().list().stream()
                .filter(instance -> keys.contains(InstanceKey.of(instance)))
                .forEach(instance -> ServerJoin.stop(there, instance));
        forget(imported);
    }

    private void forget(List<DataItem> items) {
        new StandaloneSql(there.server())
                .run(items.stream().flatMap(item -> deletions(item).stream()).toList());
    }

    private static List<String> deletions(DataItem item) {
        var named =
                "name = %s AND project_id = (SELECT id FROM projects WHERE name = %s)"
                        .formatted(literal(item.name()), literal(item.project()));
        var stored =
                "%s AND storage_pool_id = (SELECT id FROM storage_pools WHERE name = %s)"
                        .formatted(named, literal(item.pool()));
        // The types of volumes are 0 for a container, 2 for custom, and 3 for a virtual machine.
        return switch (item.type()) {
            case INSTANCE ->
                    List.of(
                            "DELETE FROM instances WHERE " + named,
                            "DELETE FROM storage_volumes WHERE type IN (0, 3) AND " + stored);
            case VOLUME -> List.of("DELETE FROM storage_volumes WHERE type = 2 AND " + stored);
            case BUCKET -> List.of("DELETE FROM storage_buckets WHERE " + stored);
        };
    }
}
