package dev.pileus.domain.moves;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.moves.CopiesRepository.InstanceCopy;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.storage.VolumeMoves;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.VolumeDifferences;
import java.io.InputStream;
import java.util.List;
import java.util.regex.Pattern;

/// Receives the files of instances that other members are migrating to this one.
public final class IncomingCopies {
    private static final Pattern SNAPSHOT = Pattern.compile("[^/\\s.][^/\\s]*");

    private final Database database;
    private final ThisMember here;
    private final KeyedLocks work;
    private final InstanceVolumes volumes;
    private final VolumeMoves moves;
    private final VolumeDifferences differences;
    private final Receivers receivers = new Receivers();

    public IncomingCopies(
            Database database,
            ThisMember here,
            KeyedLocks work,
            InstanceVolumes volumes,
            VolumeDifferences differences) {
        this.differences = differences;
        this.database = database;
        this.here = here;
        this.work = work;
        this.volumes = volumes;
        this.moves = new VolumeMoves(database);
    }

    /// Receives the files of an instance or snapshot, and returns once they are durable on disk.
    /// They get a temporary name, since another instance on this member may have the same name
    /// until the commit.
    ///
    /// @throws ApiException 404 if the migration is unknown or was aborted, 409 if the pool already
    ///   holds a volume of the instance's name
    public void receive(ReceiveFiles part, InputStream stream) throws InterruptedException {
        if (!part.snapshot().isEmpty() && !SNAPSHOT.matcher(part.snapshot()).matches()) {
            throw new ApiException(400, "Invalid snapshot name");
        }
        // Looks the migration up again under the instance lock: it may have been aborted during the
        // wait.
        long instance = expected(part.attempt()).instance();
        try (var _ = receivers.enter(instance, part.attempt())) {
            work.alone(instance, _ -> store(expected(part.attempt()), part, stream));
        }
    }

    private void store(InstanceCopy copy, ReceiveFiles part, InputStream stream)
            throws InterruptedException {
        try {
            var volume = volumes.of(copy.pool(), copy.handle());
            var staged = VolumeMoves.aside(copy.instance(), volume);
            var settings =
                    database.read(reader -> Instances.find(reader, copy.instance()))
                            .map(volumes::settings)
                            .orElse(VolumeSettings.DEFAULT);
            if (part.first()) {
                volume.requireFree();
                staged.createToFill(settings);
            }
            differences.receive(staged, part.snapshot(), stream);
            if (part.last()) {
                staged.filled(settings, part.usage());
            }
        } catch (ApiException refused) {
            VolumeDifferences.drain(stream);
            throw refused;
        }
    }

    /// The message that carries one part of a migration to the target member: the files of a
    /// snapshot or of the instance, as a difference from the previous part.
    ///
    /// @param snapshot the snapshot's name; empty for the instance itself, which follows its
    ///   snapshots and is sent repeatedly if it runs
    /// @param first whether no other part of this migration has been sent
    /// @param last whether no other part follows
    /// @param usage in the last part, the bytes that count against the source's quota; 0 if unknown
    @JsonTypeName("IncomingCopies.ReceiveFiles")
    public record ReceiveFiles(
            String attempt, String snapshot, boolean first, boolean last, long usage)
            implements Message.Command {}

    /// Gives the received volume its final name, if the instance is located on this member.
    public void settle(long instance) throws InterruptedException {
        work.alone(
                instance,
                held ->
                        database.readLatest(reader -> Instances.find(reader, instance))
                                .filter(now -> now.member() == here.id())
                                .ifPresent(now -> moves.finish(held, volumes.of(now), List.of())));
    }

    /// Notifies the target that the migration is committed, so that it moves the files into place.
    @JsonTypeName("IncomingCopies.Settled")
    public record Settled(long instance) implements Message.Command {}

    private InstanceCopy expected(String attempt) {
        return database.readLatest(reader -> CopiesRepository.find(reader, attempt, here.id()))
                .filter(InstanceCopy::arriving)
                .orElseThrow(() -> new ApiException(404, "No such move is under way"));
    }
}
