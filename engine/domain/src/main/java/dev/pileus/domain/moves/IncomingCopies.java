package dev.pileus.domain.moves;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.FolderMoves;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.VolumeFolders;
import dev.pileus.domain.instances.VolumeFolders.FolderStreams;
import dev.pileus.domain.instances.VolumeFolders.PoolFolders;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Receives the files of instances that other members are migrating to this one.
public final class IncomingCopies {
    private static final Pattern SNAPSHOT = Pattern.compile("[^/\\s.][^/\\s]*");

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final PoolFolders pools;
    private final VolumeFolders folders;
    private final FolderMoves moves;
    private final FolderStreams streams;

    public IncomingCopies(
            Database database,
            ThisMember here,
            KeyedLocks work,
            PoolFolders pools,
            VolumeFolders folders,
            FolderStreams streams) {
        this.database = database;
        this.here = here;
        this.work = work;
        this.pools = pools;
        this.folders = folders;
        this.moves = new FolderMoves(database, folders);
        this.streams = streams;
    }

    /// Receives the directory of an instance or snapshot, and returns once it is durable on disk.
    ///
    /// @param snapshot the snapshot's name; empty for the instance itself, which is sent first
    /// @throws ApiException 404 if the migration is unknown or was aborted
    public void receive(String attempt, String snapshot, InputStream stream)
            throws InterruptedException {
        var expected = expected(attempt);
        work.alone(
                expected.instance(),
                _ -> {
                    // the migration may have been aborted while this waited for the lock
                    var copy = expected(attempt);
                    unpack(stream, place(copy, snapshot));
                });
    }

    private void unpack(InputStream stream, Path place) {
        try {
            streams.receive(stream, place);
        } catch (ApiException refused) {
            drain(stream);
            throw refused;
        }
    }

    /// Drains the stream, since the sender reads the response only after sending the whole body.
    private static void drain(InputStream stream) {
        try {
            stream.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // the sender has disconnected and cannot receive the error
        }
    }

    /// Sends the directory of an instance or snapshot to the migration's target.
    ///
    /// @param snapshot the snapshot's name; empty for the instance itself, which is sent first
    public record Receive(String attempt, String snapshot) implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }
    }

    /// Moves the received files to their final paths, if the instance is located on this member.
    public void settle(long instance) throws InterruptedException {
        work.alone(
                instance,
                held ->
                        database.readLatest(reader -> Instances.find(reader, instance))
                                .filter(now -> now.member() == here.id())
                                .ifPresent(now ->
                                        moves.finish(
                                                held,
                                                volume(
                                                                InstanceVolumes.rootPool(
                                                                        now.expandedDevices()),
                                                                now.handle())
                                                        .folders(),
                                                List.of())));
    }

    /// Notifies the target that the migration is committed, so that it moves the files into place.
    public record Settled(long instance) implements Message<Done> {
        @Override
        public Class<Done> answer() {
            return Done.class;
        }
    }

    private InstanceVolume volume(String pool, String handle) {
        return new InstanceVolume(pools.place(pool), handle);
    }

    private InstanceCopy expected(String attempt) {
        return database.readLatest(reader -> CopiesRepository.find(reader, attempt, here.id()))
                .filter(InstanceCopy::arriving)
                .orElseThrow(() -> new ApiException(404, "No such move is under way"));
    }

    /// Clears and returns a staging path. The final path cannot be used before the commit, since
    /// another instance on this member may have the same name.
    private Path place(InstanceCopy copy, String snapshot) {
        var volume = volume(copy.pool(), copy.handle());
        if (snapshot.isEmpty()) {
            folders.delete(FolderMoves.asides(copy.instance(), volume.folders()));
            return FolderMoves.aside(copy.instance(), volume.folder());
        }
        if (!SNAPSHOT.matcher(snapshot).matches()) {
            throw new ApiException(400, "Invalid snapshot name");
        }
        var place = FolderMoves.aside(copy.instance(), volume.snapshots()).resolve(snapshot);
        folders.delete(place);
        return place;
    }
}
