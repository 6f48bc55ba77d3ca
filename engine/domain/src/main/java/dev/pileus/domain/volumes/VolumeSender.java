package dev.pileus.domain.volumes;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// Streams the files of this member's custom volumes to other members.
public final class VolumeSender {
    /// The write timeout, so that a receiver that stops reading cannot keep the volume locked.
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Database database;
    private final ThisMember here;
    private final CustomVolumes places;
    private final KeyedLocks work;

    public VolumeSender(Database database, ThisMember here, CustomVolumes places, KeyedLocks work) {
        this.database = database;
        this.here = here;
        this.places = places;
        this.work = work;
    }

    /// The files of a volume or of one of its snapshots.
    ///
    /// @param snapshot may be [VolumeDriver#CURRENT]
    record Source(PoolVolume volume, String snapshot) {}

    /// Returns the current names of a volume or snapshot, which may have been renamed. The caller
    /// holds the volume's lock.
    ///
    /// @return empty if the snapshot no longer exists
    /// @throws ApiException 404 if the volume no longer exists
    Optional<Source> find(Read wanted) {
        var volume = resident(wanted);
        return wanted.snapshot() == Read.NONE
                ? Optional.of(new Source(places.whole(volume), VolumeDriver.CURRENT))
                : snapshot(volume, wanted);
    }

    private StoredVolume resident(Read wanted) {
        var volume = database.readLatest(reader -> VolumesService.latest(reader, wanted.volume()));
        if (!volume.whole() || !volume.isOn(here.id())) {
            throw Volumes.unknown();
        }
        return Volumes.heldBy(here.id(), volume);
    }

    private Optional<Source> snapshot(StoredVolume volume, Read wanted) {
        return volume.snapshots().stream()
                .filter(snapshot -> snapshot.id() == wanted.snapshot() && snapshot.whole())
                .findFirst()
                .map(snapshot -> new Source(places.of(volume), snapshot.name()));
    }

    private Source known(Read wanted) {
        return find(wanted).orElseThrow(VolumeSnapshotsService::unknown);
    }

    /// Registers the handler for other members' read requests.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                Read.class,
                (wanted, stream) -> {
                    // Fails with 404 for a missing volume or snapshot before the response begins.
                    var volume = resident(wanted);
                    if (wanted.snapshot() != Read.NONE && snapshot(volume, wanted).isEmpty()) {
                        throw VolumeSnapshotsService.unknown();
                    }
                    return output -> send(wanted, output);
                });
    }

    /// Sends under the volume's lock, since a restore would remove the files while they are read.
    private void send(Read wanted, OutputStream output) throws IOException {
        try (var watched = new WatchedOutput(output, PATIENCE)) {
            work.<IOException>alone(
                    wanted.volume(),
                    _ -> {
                        var source = known(wanted);
                        try (var stream = source.volume().send(source.snapshot())) {
                            stream.transferTo(watched);
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The volume is not sent any more");
        }
    }

    /// The message that asks a member for the files of one of its custom volumes or snapshots.
    ///
    /// @param volume the volume's id
    /// @param snapshot the snapshot's id, or [#NONE] for the volume as it is now
    @JsonTypeName("VolumeSender.Read")
    record Read(long volume, long snapshot) implements Message<Message.Content> {
        static final long NONE = 0;

        /// Returns the request for a volume or for one of its snapshots.
        ///
        /// @param snapshot the snapshot's name; empty for the volume itself
        /// @throws ApiException 404 if there is no such snapshot
        static Read of(StoredVolume volume, String snapshot) {
            return new Read(
                    volume.id(),
                    snapshot.isEmpty()
                            ? NONE
                            : VolumeSnapshotsService.known(volume, snapshot).id());
        }

        @Override
        public Class<Message.Content> answer() {
            return Message.Content.class;
        }
    }

    /// Interrupts the writing thread when a single write takes too long, which means that the
    /// receiver has stopped reading. One thread must create, use and close it; closing leaves the
    /// underlying stream open.
    static final class WatchedOutput extends FilterOutputStream {
        private static final ScheduledExecutorService CLOCK =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("watched-output").factory());

        private final Thread writer = Thread.currentThread();
        private final ScheduledFuture<?> watch;

        /// The number of watchdog checks during the current write.
        private int rounds;

        private boolean writing;

        /// Wraps a stream with a write timeout for the current thread.
        ///
        /// @param patience a blocked write is interrupted after one to two times this duration
        WatchedOutput(OutputStream output, Duration patience) {
            super(output);
            var period = patience.toMillis();
            watch = CLOCK.scheduleWithFixedDelay(this::look, period, period, TimeUnit.MILLISECONDS);
        }

        private synchronized void look() {
            if (writing && ++rounds > 1) {
                writer.interrupt();
            }
        }

        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            begin();
            try {
                out.write(bytes, from, length);
            } finally {
                end();
            }
        }

        private synchronized void begin() {
            rounds = 0;
            writing = true;
        }

        private synchronized void end() {
            writing = false;
        }

        @Override
        public void close() throws IOException {
            watch.cancel(false);
            flush();
        }
    }
}
