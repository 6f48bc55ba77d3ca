package dev.pileus.domain.instances.creation;

import dev.pileus.api.NewInstance;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.creation.CreationService.PlacedInstance;
import dev.pileus.domain.instances.power.InstanceRemoval;
import dev.pileus.domain.instances.power.PowerService;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeName.Purpose;

/// The second step of creating an instance: creates its files on this member, and marks it as
/// complete or transfers it to its destination. Removes an instance that fails. Thread-safe.
public final class InstanceBuilder {
    private final Database database;
    private final RootVolumeFiller filler;
    private final PowerService power;
    private final KeyedLocks work;
    private final InstanceRemoval removal;
    private final EventHub events;

    public InstanceBuilder(
            Database database,
            RootVolumeFiller filler,
            PowerService power,
            KeyedLocks work,
            InstanceRemoval removal,
            EventHub events) {
        this.database = database;
        this.filler = filler;
        this.power = power;
        this.work = work;
        this.removal = removal;
        this.events = events;
    }

    /// Creates the volume of an incomplete instance, under the instance's lock.
    @FunctionalInterface
    interface Filling {
        /// Creates and fills the new instance's [InstanceVolumes#incoming] volume.
        ///
        /// @return the SQL statements that record the use of its image, which the caller writes;
        ///   empty if there are none
        Batch fill(StoredInstance instance) throws InterruptedException;
    }

    /// Builds an instance from the source that its request names.
    void build(
            PlacedInstance placed, NewInstance wanted, InstanceDelivery delivery, Progress progress)
            throws InterruptedException {
        build(
                placed,
                wanted,
                delivery,
                progress,
                instance ->
                        filler.fill(
                                instance, wanted.source(), placed.allowInconsistent(), progress));
    }

    void build(
            PlacedInstance placed,
            NewInstance wanted,
            InstanceDelivery delivery,
            Progress progress,
            Filling filling)
            throws InterruptedException {
        var instance = placed.instance();
        work.alone(
                instance.id(),
                held -> {
                    try {
                        var pending = createVolume(held, placed, filling);
                        if (placed.destination().isEmpty()) {
                            markComplete(instance, pending);
                        } else {
                            if (!pending.isEmpty()) {
                                database.change(reader -> pending);
                            }
                            // Transfers the instance to its destination. Only the transfer marks it
                            // complete, so that recovery deletes it here after an interruption.
                            delivery.take(held, instance, placed.destination(), progress);
                        }
                    } catch (RuntimeException | InterruptedException e) {
                        removal.undo(held, instance);
                        throw e;
                    }
                    removal.release(held);
                    publish(placed);
                    if (wanted.start() && placed.destination().isEmpty()) {
                        power.start(held, instance);
                    }
                });
        if (wanted.start() && !placed.destination().isEmpty()) {
            // Starts the instance on its destination member only after releasing the instance lock
            // here. Otherwise a concurrent move from the destination back to this member could
            // deadlock on that lock.
            delivery.start(instance, placed.destination());
        }
    }

    /// Creates the instance's volume. One that is to be sent to another member keeps its temporary
    /// name.
    private Batch createVolume(Held held, PlacedInstance placed, Filling filling)
            throws InterruptedException {
        var volume = filler.volume(placed.instance());
        UnknownData.keepPredecessors(held.row(), volume);
        if (!placed.destination().isEmpty() && !volume.has(PoolFeature.SHARED)) {
            return filling.fill(placed.instance());
        }
        volume.requireFree();
        var pending = filling.fill(placed.instance());
        // Fails if the row was deleted meanwhile: a new instance may own its name.
        database.readLatest(reader -> Instances.latest(reader, placed.instance()));
        volume.temporary(Purpose.INCOMING, held.row()).moveTo(volume);
        removal.claim(held);
        return pending;
    }

    private void markComplete(StoredInstance instance, Batch pending) {
        database.change(reader ->
                Batch.builder().add(InstanceStatements.whole(instance, true)).add(pending).build());
    }

    private void publish(PlacedInstance placed) {
        var instance = placed.instance();
        events.publish(
                instance.event("instance-created")
                        .with("type", instance.type())
                        .with(
                                "location",
                                placed.destination().isEmpty()
                                        ? instance.location()
                                        : placed.destination())
                        .with(
                                "storage-pool",
                                InstanceVolumes.rootPool(instance.expandedDevices())));
    }
}
