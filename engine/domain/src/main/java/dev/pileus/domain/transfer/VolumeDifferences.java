package dev.pileus.domain.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeCopier;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Differences.Fingerprint;
import dev.pileus.domain.transfer.Differences.Pass;
import dev.pileus.domain.transfer.Differences.Sender;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Transfers volumes as [Differences], through their mounts. Snapshots go first, oldest first: each
/// is written over the receiving volume's files and then taken there, so that a copy-on-write pool
/// stores unchanged data once. The caller holds the locks of the volumes. Thread-safe.
public final class VolumeDifferences implements VolumeCopier {
    private final Differences differences;

    public VolumeDifferences(Differences differences) {
        this.differences = differences;
    }

    /// Consumes a whole difference or index stream, locally or by sending it to another server.
    @FunctionalInterface
    public interface StreamSink {
        void accept(InputStream stream) throws IOException, InterruptedException;
    }

    /// Begins a transfer that replaces all files of the receiving volume.
    public Outgoing toEmpty() {
        return new Outgoing(differences.toEmpty());
    }

    /// Begins a transfer to a volume that has files already.
    ///
    /// @param description what [#describe] yields for that volume
    public Outgoing to(InputStream description) throws IOException {
        return new Outgoing(differences.to(description));
    }

    /// Passes the index of a volume's files to `sink`, so that a sender can compute differences.
    /// The volume must not be in use.
    public void describe(PoolVolume volume, StreamSink sink) throws InterruptedException {
        try (var files = open(volume, VolumeDriver.CURRENT);
                var stream = differences.describe(files.path())) {
            sink.accept(stream);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Applies the next difference of a transfer to a volume, durably. The volume stays mounted,
    /// and is incomplete after a failure, so it should have a temporary name.
    ///
    /// @param snapshot the snapshot to take afterwards, or [VolumeDriver#CURRENT] for none
    public void receive(PoolVolume volume, String snapshot, InputStream difference)
            throws InterruptedException {
        differences.apply(volume.mount(), difference);
        if (!snapshot.isEmpty()) {
            volume.snapshot(snapshot);
        }
    }

    /// Creates a temporary volume whose files are hard links to those of another in its `dir` pool.
    ///
    /// @return false if that has failed
    boolean link(PoolVolume volume, PoolVolume clone) throws InterruptedException {
        clone.create(VolumeSettings.DEFAULT);
        return differences.link(volume.mount(), clone.mount());
    }

    /// Applies a difference to the result of [#link].
    void receiveIntoLinks(PoolVolume clone, InputStream difference) throws InterruptedException {
        differences.applyToLinks(clone.mount(), difference);
    }

    /// Returns the fingerprint of a volume's files; empty unless the volume [#canResume].
    Optional<Fingerprint> fingerprint(PoolVolume volume) throws InterruptedException {
        return canResume(volume) ? differences.fingerprint(volume.mount()) : Optional.empty();
    }

    /// Returns whether change times tell what has changed in a volume since an earlier transfer,
    /// which holds on `btrfs` and `dir`.
    static boolean canResume(PoolVolume volume) {
        return volume.hasSubvolumes()
                || !(volume.has(PoolFeature.COPY_ON_WRITE) || volume.has(PoolFeature.SHARED));
    }

    /// Applies an untrusted difference from outside the cluster to an instance's volume, and then
    /// takes the snapshot, if one is named.
    public void receiveForeignInstance(PoolVolume volume, String snapshot, InputStream difference)
            throws InterruptedException {
        differences.applyToInstance(volume.mount(), difference);
        if (!snapshot.isEmpty()) {
            volume.snapshot(snapshot);
        }
    }

    @Override
    public void copy(
            PoolVolume target, PoolVolume source, List<String> snapshots, VolumeSettings settings)
            throws InterruptedException {
        if (target.pool().equals(source.pool()) || !target.needsDifferences(!snapshots.isEmpty())) {
            target.createCopyOf(source, snapshots, settings);
        } else {
            transfer(target, source, snapshots, VolumeDriver.CURRENT, settings);
        }
    }

    @Override
    public void copySnapshot(
            PoolVolume target, PoolVolume source, String snapshot, VolumeSettings settings)
            throws InterruptedException {
        if (target.pool().equals(source.pool()) || !target.needsDifferences(false)) {
            target.createFrom(source, snapshot, settings);
        } else {
            transfer(target, source, List.of(), snapshot, settings);
        }
    }

    /// Copies a volume as differences.
    ///
    /// @param last the snapshot that becomes the target's files; may be [VolumeDriver#CURRENT]
    private void transfer(
            PoolVolume target,
            PoolVolume source,
            List<String> snapshots,
            String last,
            VolumeSettings settings)
            throws InterruptedException {
        target.createToFill(settings);
        try (var outgoing = toEmpty()) {
            for (var snapshot : snapshots) {
                outgoing.send(source, snapshot, stream -> receive(target, snapshot, stream));
            }
            outgoing.send(source, last, stream -> receive(target, VolumeDriver.CURRENT, stream));
        }
        target.filled(settings, last.isEmpty() ? source.countedUsage() : 0);
    }

    /// Drains a refused stream, since a sender reads the response only after sending the whole
    /// body.
    public static void drain(InputStream stream) {
        try {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // Ignores the failure: the sender has disconnected and cannot receive the error.
        }
    }

    /// Opens a snapshot, or mounts the volume until the result is closed.
    private static OpenSnapshot open(PoolVolume volume, String snapshot) {
        if (!snapshot.isEmpty()) {
            return volume.openSnapshot(snapshot);
        }
        if (volume.isMounted()) {
            return volume::path;
        }
        var path = volume.mount();
        return new OpenSnapshot() {
            @Override
            public Path path() {
                return path;
            }

            @Override
            public void close() {
                volume.unmount();
            }
        };
    }

    static ApiException failure(IOException e) {
        var why = Objects.requireNonNullElse(e.getMessage(), "the connection has ended");
        return new ApiException(500, "Failed to send the files: " + why);
    }

    /// The sending side of one volume transfer. It cannot be used after a failure. Not thread-safe.
    public static final class Outgoing implements AutoCloseable {
        private final Sender sender;
        private Pass ownFiles = Pass.LAST;

        private Outgoing(Sender sender) {
            this.sender = sender;
        }

        /// Sends the difference for a snapshot or, at the end of the transfer, for the volume's
        /// current files.
        ///
        /// @param snapshot may be [VolumeDriver#CURRENT]
        /// @param sink passes the difference to [#receive]
        /// @throws ApiException 500 if a file is unreadable or the sink fails
        public void send(PoolVolume volume, String snapshot, StreamSink sink)
                throws InterruptedException {
            send(volume, snapshot, snapshot.isEmpty() ? ownFiles : Pass.SNAPSHOT, sink);
        }

        /// Sets whether the sender stays usable after it has sent a volume's current files.
        void setResumable(boolean resumable) {
            ownFiles = resumable ? Pass.LIVE : Pass.LAST;
        }

        boolean isResumable() {
            return ownFiles == Pass.LIVE;
        }

        /// Prepares to continue in a later request; returns false if that is not possible.
        boolean suspend() {
            try {
                if (isResumable()) {
                    sender.suspend();
                }
                return isResumable();
            } catch (IOException diskFull) {
                return false;
            }
        }

        /// Announces that a clone of the volume is about to be made and sent.
        void expectClone(PoolVolume volume) {
            try {
                if (isResumable()) {
                    sender.expectClone(volume.mount());
                }
            } catch (IOException e) {
                throw failure(e);
            }
        }

        /// Sends the files of a volume in use ahead of time, so that a later pass sends only their
        /// changes.
        public void sendAhead(PoolVolume volume, StreamSink sink) throws InterruptedException {
            send(volume, VolumeDriver.CURRENT, Pass.LIVE, sink);
        }

        private void send(PoolVolume volume, String snapshot, Pass pass, StreamSink sink)
                throws InterruptedException {
            try (var files = open(volume, snapshot);
                    var stream = sender.next(files.path(), pass)) {
                sink.accept(stream);
            } catch (IOException e) {
                throw failure(e);
            }
        }

        @Override
        public void close() {
            sender.close();
        }
    }
}
