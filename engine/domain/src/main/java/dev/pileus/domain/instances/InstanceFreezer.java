package dev.pileus.domain.instances;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Freezer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Freezes this member's instances, so that a copy of their files or volumes holds one moment. A
/// temporary marker volume tells [#recover] to resume an instance if the daemon dies meanwhile. An
/// instance that a client has paused is left to that client, and its resumption fails the reading.
/// Thread-safe.
///
/// A freeze does not take the instance's lock: its caller may hold the lock of a volume, which a
/// start takes after that of the instance. Instead, power changes wait in [#awaitRelease].
public final class InstanceFreezer {
    private final Containers containers;
    private final InstanceVolumes volumes;

    /// The row IDs of the instances that a reading keeps frozen or stopped.
    private final Set<Long> held = new HashSet<>();

    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();

    public InstanceFreezer(Containers containers, InstanceVolumes volumes) {
        this.containers = containers;
        this.volumes = volumes;
    }

    /// Returns the freezer for an instance's root volume.
    public Freezer of(StoredInstance instance) {
        return of(() -> List.of(instance));
    }

    /// Returns the freezer for a volume that these instances write to.
    ///
    /// @param writers called before and after a reading, since a volume can be attached meanwhile
    public Freezer of(Supplier<List<StoredInstance>> writers) {
        return new Freezer() {
            @Override
            public void whileFrozen(Reading reading) throws InterruptedException {
                readFrozen(writers, reading);
            }

            @Override
            public boolean whileIdle(Reading reading) throws InterruptedException {
                return readIdle(writers, reading);
            }
        };
    }

    private void readFrozen(Supplier<List<StoredInstance>> writers, Freezer.Reading reading)
            throws InterruptedException {
        var releases = new ArrayDeque<Runnable>();
        // Holds the instances in the order of their IDs, so that two readings cannot deadlock.
        var ordered = writers.get().stream().sorted(Comparator.comparingLong(StoredInstance::id));
        try {
            for (var writer : ordered.toList()) {
                acquire(writer);
                var power = containers.power(writer.handle());
                if (power == PowerState.FROZEN) {
                    release(writer);
                    continue;
                }
                releases.push(() -> release(writer));
                if (power == PowerState.RUNNING) {
                    marker(writer).create(VolumeSettings.DEFAULT);
                    releases.push(() -> resume(writer));
                    containers.freeze(writer.handle());
                }
            }
            try (var watch = new Watch()) {
                reading.run();
                writers.get().forEach(watch::requireStill);
            }
        } finally {
            runAll(releases);
        }
    }

    private boolean readIdle(Supplier<List<StoredInstance>> writers, Freezer.Reading reading)
            throws InterruptedException {
        try (var watch = new Watch()) {
            for (var writer : writers.get()) {
                // Waits for other readings, whose freeze would look like a client's pause.
                acquire(writer);
                try {
                    if (isRunning(writer)) {
                        return false;
                    }
                } finally {
                    release(writer);
                }
            }
            reading.run();
            writers.get().forEach(watch::requireStill);
            return true;
        }
    }

    /// Runs every step, also after a failure, so that no instance stays frozen because of another.
    private static void runAll(Collection<Runnable> steps) {
        RuntimeException failure = null;
        // Defers a cancellation, which would abort the waits and programs of the steps.
        var interrupted = Thread.interrupted();
        for (var step : steps) {
            try {
                step.run();
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw failure;
        }
    }

    /// Waits until no reading holds the instance. Called before it is started, resumed, paused or
    /// shut down.
    public void awaitRelease(StoredInstance instance) {
        Interrupts.run("The change of the instance's state", () -> acquire(instance));
        noteChange(instance);
        release(instance);
    }

    /// Fails the readings that rely on the instance's present state. Called before it is killed.
    public void noteChange(StoredInstance instance) {
        watches.forEach(watch -> watch.changed.add(instance.id()));
    }

    /// Resumes an instance that an interrupted reading has left frozen.
    public void recover(StoredInstance instance) {
        if (tryAcquire(instance)) {
            try {
                if (marker(instance).exists()) {
                    noteChange(instance);
                    resume(instance);
                }
            } finally {
                release(instance);
            }
        }
    }

    private void resume(StoredInstance instance) {
        if (containers.power(instance.handle()).isUp()) {
            containers.unfreeze(instance.handle());
        }
        marker(instance).delete();
    }

    private PoolVolume marker(StoredInstance instance) {
        return volumes.of(instance).temporary(Purpose.SNAPSHOT, instance.id());
    }

    private boolean isRunning(StoredInstance instance) {
        return containers.power(instance.handle()) == PowerState.RUNNING;
    }

    private synchronized void acquire(StoredInstance instance) throws InterruptedException {
        while (!tryAcquire(instance)) {
            wait();
        }
    }

    private synchronized boolean tryAcquire(StoredInstance instance) {
        return held.add(instance.id());
    }

    private synchronized void release(StoredInstance instance) {
        held.remove(instance.id());
        notifyAll();
    }

    /// Collects the instances whose power state changes until it is closed.
    private final class Watch implements AutoCloseable {
        private final Set<Long> changed = ConcurrentHashMap.newKeySet();

        Watch() {
            watches.add(this);
        }

        void requireStill(StoredInstance writer) {
            if (changed.contains(writer.id()) || isRunning(writer)) {
                throw new ApiException(
                        409,
                        "Instance \"%s\" has run while its files were read, so they may not fit together: try again"
                                .formatted(writer.name()));
            }
        }

        @Override
        public void close() {
            watches.remove(this);
        }
    }
}
