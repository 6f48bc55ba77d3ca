package dev.pileus.domain.transfer;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.Message.Done;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.VolumeDifferences.Outgoing;
import dev.pileus.domain.transfer.VolumeDifferences.StreamSink;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Brings a volume of this member up to date with a source volume on any member. This member sends
/// an index of its files ([Pull]); the source member sends each difference ([Part]) before it
/// answers that request. A pull that follows another [resumes][Resumptions] it where it can.
/// Thread-safe.
public final class DifferencePulls {
    /// The value in a list of snapshot row IDs that selects the volume's current files instead of a
    /// snapshot.
    public static final long OWN_FILES = 0;

    /// The longest wait for a volume's lock. It ends the deadlock of two volumes that are refreshed
    /// from each other.
    public static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    private final Database database;
    private final ThisMember here;
    private final VolumeDifferences differences;
    private final Peers peers;
    private final Supplier<UUID> ids;
    private final Map<VolumeName.Kind, Offer> offers = new ConcurrentHashMap<>();
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();
    private final Resumptions resumptions = new Resumptions();

    public DifferencePulls(
            Database database,
            ThisMember here,
            VolumeDifferences differences,
            Peers peers,
            Supplier<UUID> ids) {
        this.database = database;
        this.here = here;
        this.differences = differences;
        this.peers = peers;
        this.ids = ids;
    }

    /// The source volume of a pull, identified by database row IDs, which survive a rename.
    ///
    /// @param parts the IDs of the snapshots to copy, oldest first, followed by one ID that selects
    ///   the receiving volume's new contents: a snapshot's, or [#OWN_FILES] for the source's
    ///   current files
    /// @param allowInconsistent whether a running source instance is not frozen
    public record Origin(
            long member,
            VolumeName.Kind kind,
            long row,
            List<Long> parts,
            boolean allowInconsistent) {
        public Origin {
            parts = List.copyOf(parts);
        }

        public Origin(
                long member, VolumeName.Kind kind, long row, List<Long> snapshots, long last) {
            this(member, kind, row, Stream.concat(snapshots.stream(), Stream.of(last)).toList());
        }

        public Origin(long member, VolumeName.Kind kind, long row, List<Long> parts) {
            this(member, kind, row, parts, false);
        }

        public Origin allowingInconsistent(boolean allowed) {
            return new Origin(member, kind, row, parts, allowed);
        }
    }

    /// Pulls the snapshots and files of a source volume into a local one; see
    /// [DifferencePulls#pull].
    @FunctionalInterface
    public interface Puller {
        long pull(Origin origin, PoolVolume volume, List<String> snapshots)
                throws InterruptedException;
    }

    /// Looks up a source volume of a pull on this member, either among the instances or among the
    /// custom volumes. Called under that instance's or volume's lock.
    @FunctionalInterface
    public interface VolumeFinder {
        /// Returns the volume with this database row ID.
        ///
        /// @throws ApiException 404 if the volume is incomplete or not on this member
        FoundVolume find(long row);
    }

    /// A volume, with the names of its snapshots by row ID.
    public record FoundVolume(PoolVolume volume, Map<Long, String> snapshots, Freezer freezer) {}

    private record Offer(KeyedLocks locks, VolumeFinder finder) {}

    /// Lets cluster members copy the files and snapshots of this member's volumes of the given
    /// type, such as instance or custom volumes.
    public void offer(VolumeName.Kind kind, KeyedLocks locks, VolumeFinder finder) {
        offers.put(kind, new Offer(locks, finder));
    }

    /// Returns a [VolumeRefresh] for the local side of a `copy --refresh`, whose steps call
    /// [#pull].
    VolumeRefresh refresh() {
        return new VolumeRefresh(differences);
    }

    /// Registers the handlers of messages from other members.
    public void answer(MessageHandlers handlers) {
        handlers.on(Pull.class, this::serve).on(Part.class, this::receive);
    }

    /// Copies the snapshots and files of a source volume into a local volume with a temporary name,
    /// transferring only differences.
    ///
    /// @param snapshots the names to give to the copied snapshots, oldest first
    /// @return the bytes that count against the source's quota; 0 if unknown
    public long pull(Origin origin, PoolVolume volume, List<String> snapshots)
            throws InterruptedException {
        var earlier = resumptions.takeReceipt(origin, volume, differences.fingerprint(volume));
        var receiver = new Receiver(volume, snapshots, false);
        var kept = transfer(origin, earlier, receiver);
        if (kept.isPresent()) {
            resumptions.putReceipt(origin, volume, differences.fingerprint(volume), kept.get());
        }
        return receiver.sourceUsage;
    }

    /// Returns the source of one refresh of `volume`.
    MemberRefresh refreshFrom(Origin origin, PoolVolume volume) {
        return new MemberRefresh(this, differences, resumptions, origin, volume);
    }

    /// Resumes a pull into a volume that consists of hard links.
    ///
    /// @return the ID of the new pull, if the source can resume it
    Optional<String> pullIntoLinks(Origin origin, PoolVolume clone, String earlier)
            throws InterruptedException {
        return transfer(origin, Optional.of(earlier), new Receiver(clone, List.of(), true));
    }

    private Optional<String> transfer(Origin origin, Optional<String> earlier, Receiver receiver)
            throws InterruptedException {
        var id = ids.get().toString();
        receivers.put(id, receiver);
        try {
            if (earlier.isEmpty() || !resume(new Pull(id, here.id(), origin, earlier.get()))) {
                var request = new Pull(id, here.id(), origin, null);
                differences.describe(receiver.volume, description -> ask(request, description));
            }
            return Optional.of(id).filter(_ -> receiver.resumable);
        } finally {
            receivers.remove(id);
            receiver.close();
        }
    }

    /// Returns false if the source no longer has the index of the earlier pull.
    private boolean resume(Pull request) throws InterruptedException {
        try {
            ask(request, InputStream.nullInputStream());
            return true;
        } catch (IOException e) {
            throw VolumeDifferences.failure(e);
        } catch (ApiException e) {
            if (e.status() != Resumptions.GONE) {
                throw e;
            }
            return false;
        }
    }

    private void ask(Pull request, InputStream description)
            throws IOException, InterruptedException {
        if (request.origin().member() == here.id()) {
            serve(request, description);
        } else {
            peers.send(member(request.origin().member()), request, description);
        }
    }

    private Done serve(Pull request, InputStream description)
            throws IOException, InterruptedException {
        var origin = request.origin();
        var offer = offers.get(origin.kind());
        if (offer == null) {
            throw new ApiException(400, "Volumes of this type cannot be copied");
        }
        var earlier = request.resumes();
        var outgoing =
                earlier == null ? differences.to(description) : resumptions.takeSender(earlier);
        try {
            if (!offer.locks()
                    .within(
                            origin.row(),
                            LONGEST_WAIT,
                            _ -> send(request, outgoing, offer.finder().find(origin.row())))) {
                throw new ApiException(409, "The source is busy with another operation");
            }
        } catch (RuntimeException | InterruptedException e) {
            outgoing.close();
            throw e;
        }
        resumptions.keepOrClose(request.id(), outgoing);
        return new Done();
    }

    private void send(Pull request, Outgoing outgoing, FoundVolume source)
            throws InterruptedException {
        var parts = request.origin().parts();
        outgoing.setResumable(
                parts.getLast() == OWN_FILES
                        && !request.origin().allowInconsistent()
                        && VolumeDifferences.canResume(source.volume()));
        for (var index = 0; index < parts.size(); index++) {
            var usage = parts.get(index) == OWN_FILES ? source.volume().countedUsage() : 0;
            var sink = sink(request, new Part(request.id(), index, usage, outgoing.isResumable()));
            if (parts.get(index) == OWN_FILES) {
                var freezer =
                        request.origin().allowInconsistent() ? Freezer.NONE : source.freezer();
                sendOwnFiles(outgoing, source.volume(), request.origin().row(), freezer, sink);
                continue;
            }
            var snapshot = source.snapshots().get(parts.get(index));
            if (snapshot == null) {
                throw new ApiException(409, "A snapshot of the source was deleted during the copy");
            }
            outgoing.send(source.volume(), snapshot, sink);
        }
    }

    /// Sends one moment of a volume's current files: a temporary clone or snapshot where that costs
    /// nothing, and otherwise the files themselves while their writers are frozen.
    public static void sendOwnFiles(
            Outgoing outgoing, PoolVolume volume, long row, Freezer freezer, StreamSink sink)
            throws InterruptedException {
        if (volume.has(PoolFeature.MULTI_MOUNT)) {
            freezer.readSnapshot(volume, row, snapshot -> outgoing.send(volume, snapshot, sink));
            return;
        }
        if (!volume.has(PoolFeature.COPY_ON_WRITE)) {
            freezer.whileFrozen(() -> outgoing.send(volume, VolumeDriver.CURRENT, sink));
            return;
        }
        var clone = volume.temporary(VolumeName.Purpose.INCOMING, row);
        outgoing.expectClone(volume);
        try {
            freezer.unlessAtomic(volume)
                    .whileFrozen(() ->
                            clone.createFrom(volume, VolumeDriver.CURRENT, VolumeSettings.DEFAULT));
            outgoing.send(clone, VolumeDriver.CURRENT, sink);
        } finally {
            clone.delete();
        }
    }

    private StreamSink sink(Pull request, Part part) {
        return request.receiver() == here.id()
                ? stream -> receive(part, stream)
                : stream -> peers.send(member(request.receiver()), part, stream);
    }

    private Done receive(Part part, InputStream stream) throws InterruptedException {
        try {
            var receiver = receivers.get(part.pull());
            if (receiver == null) {
                throw unknown();
            }
            receiver.receive(part.index(), stream);
            receiver.sourceUsage = part.usage();
            receiver.resumable = part.resumable();
            return new Done();
        } catch (ApiException refused) {
            VolumeDifferences.drain(stream);
            throw refused;
        }
    }

    private static ApiException unknown() {
        return new ApiException(404, "No such copy is under way");
    }

    private Member member(long id) {
        return database.read(reader -> MembersReader.known(reader, id));
    }

    /// Applies the incoming differences of one pull to its volume, and refuses them once the pull
    /// has ended.
    private final class Receiver {
        private final PoolVolume volume;
        private final List<String> snapshots;
        private final boolean linked;
        private boolean closed;
        private volatile long sourceUsage;
        private volatile boolean resumable;

        Receiver(PoolVolume volume, List<String> snapshots, boolean linked) {
            this.linked = linked;
            this.volume = volume;
            this.snapshots = snapshots;
        }

        synchronized void receive(int index, InputStream stream) throws InterruptedException {
            if (closed) {
                throw unknown();
            }
            if (linked) {
                differences.receiveIntoLinks(volume, stream);
                return;
            }
            differences.receive(
                    volume,
                    index < snapshots.size() ? snapshots.get(index) : VolumeDriver.CURRENT,
                    stream);
        }

        /// Refuses further differences and waits for the one being applied, so that the caller can
        /// delete the volume.
        synchronized void close() {
            closed = true;
        }
    }

    /// The message that asks the source member for a volume's snapshots and files. Its stream is
    /// the index of the receiver's files.
    ///
    /// @param resumes the ID of an earlier pull whose index the source uses instead; the stream is
    ///   then empty
    @JsonTypeName("DifferencePulls.Pull")
    record Pull(String id, long receiver, Origin origin, @Nullable String resumes)
            implements Message.Command {}

    /// The message that carries the difference for one snapshot, or for the current files, in
    /// response to a [Pull].
    ///
    /// @param usage the bytes that count against the source's quota; 0 if unknown
    /// @param resumable whether the source keeps its index after this pull
    @JsonTypeName("DifferencePulls.Part")
    record Part(String pull, int index, long usage, boolean resumable) implements Message.Command {}
}
