package dev.pileus.domain.moves;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.lifecycle.SnapshotsService;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.moves.IncomingCopies.ReceiveFiles;
import dev.pileus.domain.moves.InstanceMigration.Shutdown;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.transfer.VolumeDifferences.Outgoing;
import dev.pileus.domain.transfer.VolumeDifferences.StreamSink;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Sends the files of migrating instances to the [IncomingCopies] of their targets. Thread-safe.
public final class OutgoingCopies {
    /// The size in bytes up to which a pre-copy pass of a running instance counts as short. A
    /// larger pass takes long enough for more changes to accumulate, so it is repeated.
    private static final long SHORT_PASS = 16_000_000;

    /// The maximum number of pre-copy passes before the instance is stopped, since it may write as
    /// fast as it is copied.
    private static final int MOST_PASSES_AHEAD = 3;

    private final InstanceRunner power;
    private final InstanceVolumes volumes;
    private final SnapshotsService snapshots;
    private final VolumeDifferences differences;
    private final VolumeMoves moves;
    private final Peers peers;

    public OutgoingCopies(
            InstanceRunner power,
            InstanceVolumes volumes,
            SnapshotsService snapshots,
            VolumeDifferences differences,
            VolumeMoves moves,
            Peers peers) {
        this.power = power;
        this.volumes = volumes;
        this.snapshots = snapshots;
        this.differences = differences;
        this.moves = moves;
        this.peers = peers;
    }

    /// Sends an instance's snapshots to the target member and, if it is running, pre-copies its
    /// files; then shuts it down and sends the remaining changes.
    ///
    /// On return the source volume has its temporary name, since another instance on this member
    /// may take the original name after the commit. A failed transfer leaves it the original name.
    void send(
            Held held,
            StoredInstance instance,
            String attempt,
            Member target,
            TransferProgress progress,
            Shutdown shutdown)
            throws InterruptedException {
        var volume = instance.whole() ? volumes.whole(instance) : volumes.incoming(instance);
        var names = snapshots.list(instance).stream().map(InstanceSnapshot::name).toList();
        new SnapshotFiles(volume).requireOnly(names);
        progress.expect(volume.usage(VolumeDriver.CURRENT).used());
        var parts = new Parts(attempt, target, progress);
        try (var outgoing = differences.toEmpty()) {
            for (var snapshot : names) {
                outgoing.send(volume, snapshot, parts.next(snapshot));
            }
            var wasUp = power.power(instance).isUp();
            if (wasUp) {
                sendAhead(outgoing, volume, parts);
            }
            volume.expectRename();
            shutdown.run();
            var last = parts.last(volume.countedUsage());
            if (wasUp && volume.renamesWhileOpen()) {
                outgoing.send(volume, VolumeDriver.CURRENT, settingAside(held, volume, last));
            } else {
                outgoing.send(volume, VolumeDriver.CURRENT, last);
                moves.setAside(held, volume);
            }
        }
    }

    /// Returns a sink that sets the volume aside while it sends, so that the wait for the rename to
    /// reach the disk does not add to the downtime. The rename has ended when the sink returns.
    private StreamSink settingAside(Held held, PoolVolume volume, StreamSink sink) {
        return stream -> {
            var rename =
                    CompletableFuture.runAsync(
                            () -> moves.setAside(held, volume),
                            Thread.ofPlatform().daemon().name("set-aside")::start);
            try {
                sink.accept(stream);
            } catch (IOException | InterruptedException | RuntimeException e) {
                await(rename);
                moves.finish(held, volume, List.of());
                throw e;
            }
            await(rename);
        };
    }

    /// Waits for a rename, also if interrupted, and throws what it threw.
    private static void await(CompletableFuture<Void> rename) {
        try {
            rename.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static void sendAhead(Outgoing outgoing, PoolVolume volume, Parts parts)
            throws InterruptedException {
        for (var pass = 0; pass < MOST_PASSES_AHEAD; pass++) {
            var before = parts.progress.moved();
            outgoing.sendAhead(volume, parts.next(VolumeDriver.CURRENT));
            if (parts.progress.moved() - before <= SHORT_PASS) {
                return;
            }
        }
    }

    /// Creates the sinks that send the streams of one migration to the target member, and flags the
    /// first and the last stream.
    private final class Parts {
        private final String attempt;
        private final Member target;
        private final TransferProgress progress;
        private boolean first = true;

        Parts(String attempt, Member target, TransferProgress progress) {
            this.attempt = attempt;
            this.target = target;
            this.progress = progress;
        }

        StreamSink next(String snapshot) {
            return sink(new ReceiveFiles(attempt, snapshot, first, false, 0));
        }

        StreamSink last(long usage) {
            return sink(new ReceiveFiles(attempt, VolumeDriver.CURRENT, first, true, usage));
        }

        private StreamSink sink(ReceiveFiles part) {
            first = false;
            return stream -> peers.send(target, part, progress.watch(stream));
        }
    }
}
