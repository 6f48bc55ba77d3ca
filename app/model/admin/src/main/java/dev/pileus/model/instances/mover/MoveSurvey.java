package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.client.exports.DownloadReader;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.ExportRoute;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.MoveMethod.LinksAndAcls;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds out, while the instances still run, what a plan cannot know: which disks are small, which
/// have hard links or ACLs, and whether the target has room and free names. Use it once.
final class MoveSurvey {
    /// Up to this size the server's plain copy takes less time than the steps that avoid it.
    private static final long SMALL = 64L << 20;

    private final StepContext context;
    private final MoveMark mark;
    private final Capabilities capabilities;
    private final List<Instance> instances;
    private final InstanceWork work;
    private final MoveCheck check;
    private final NeededRoom room = new NeededRoom();
    private boolean bulky;

    MoveSurvey(
            StepContext context,
            MoveMark mark,
            Capabilities capabilities,
            List<Instance> instances) {
        this.context = context;
        this.mark = mark;
        this.capabilities = capabilities;
        this.instances = instances;
        work = new InstanceWork(context);
        check = new MoveCheck(context, mark, capabilities, instances);
    }

    /// Returns the move with the methods that it will take; blocks.
    ///
    /// @throws FailedException if it would lose something, or cannot succeed
    PlannedMove resolve(PlannedMove planned) {
        var volumes = planned.volumes().stream().map(this::resolve).toList();
        var parts =
                instances.stream()
                        .map(instance ->
                                resolve(
                                        planned.part(InstanceKey.of(instance)).orElseThrow(),
                                        instance))
                        .toList();
        room.require(context.server());
        return new PlannedMove(
                planned.from(),
                planned.to(),
                parts,
                volumes,
                planned.services(),
                planned.awaited());
    }

    /// Returns whether the move may copy much, so that it would slow another one down.
    boolean isBulky() {
        return bulky || room.total() > SMALL;
    }

    private PlannedMove.Part resolve(PlannedMove.Part part, Instance instance) {
        if (part.method() == MoveMethod.HANDOVER) {
            return part;
        }
        if (part.isReplaced()) {
            return copiesFirst(instance) ? part : part.by(MoveMethod.STOP_FIRST);
        }
        if (part.links() == LinksAndAcls.KEPT || part.links() == LinksAndAcls.LOST) {
            bulky |= part.why() != MoveMethod.Why.SERVER;
            return part;
        }
        var source = ExportSource.instance(instance.project(), instance.name());
        var survey =
                check.searchWithoutExport(part, instance)
                        .orElseGet(() -> inExport(new MoveExport(context, mark, source)));
        room.add(mark.to(), RootDisks.pool(instance), survey.bytes());
        if (!survey.special()) {
            return part;
        }
        bulky = true;
        return canArchive(part) ? part.by(MoveMethod.ARCHIVE) : part;
    }

    /// Notes the reason unless the instance is just small.
    private boolean copiesFirst(Instance instance) {
        var key = InstanceKey.of(instance);
        var taken = work.snapshots(key).stream().map(InstanceSnapshot::createdAt).toList();
        boolean asks = !instance.isVirtualMachine();
        if (asks
                && taken.isEmpty()
                && DiskSurvey.size(context, key, "/").filter(bytes -> bytes <= SMALL).isPresent()) {
            return false;
        }
        bulky = true;
        BooleanSupplier areOwn =
                () ->
                        taken.isEmpty()
                                || (asks
                                        && DiskSurvey.arrival(context, key)
                                                .filter(since ->
                                                        taken.stream().allMatch(since::isBefore))
                                                .isPresent());
        var hindrance =
                check.lostWithRecord(key).or(() -> unrefreshable(RootDisks.pool(instance), areOwn));
        hindrance.ifPresent(reason ->
                context.readBack().note(Phrase.of("move.stoppedFirst", key.title(), reason)));
        return hindrance.isEmpty();
    }

    /// Returns why a disk must be sent whole: it may have a snapshot from an earlier member.
    ///
    /// @param hasOwnSnapshots tells whether all its snapshots are known to be from its member
    private Optional<Phrase> unrefreshable(String pool, BooleanSupplier hasOwnSnapshots) {
        var fails =
                capabilities
                        .storage()
                        .failsAtReceivedSnapshots(
                                context.server().storagePools().get(pool).value());
        return Optional.of(Phrase.of("move.receivedSnapshots"))
                .filter(_ -> fails && !hasOwnSnapshots.getAsBoolean());
    }

    private DiskSurvey inExport(MoveExport export) {
        if (work.projectRules(export.source().project()).blocksExports()) {
            return DiskSurvey.UNSEARCHABLE;
        }
        DownloadReader<DiskSurvey> search = (content, _) -> DiskSurvey.inExport(content);
        if (!capabilities.archives().streamsExports()) {
            return export.read(false, search);
        }
        // The search ends at its first find, and a kill may end it anywhere.
        var route = ExportRoute.to(mark.from(), context.server(), context.server().server().get());
        return new MoveExport(context.withServer(route.server()), mark, export.source())
                .read(route.mayBreakOff(), search);
    }

    /// Returns false if the user has accepted the server's copy instead.
    ///
    /// @throws FailedException if nothing keeps the instance's hard links and ACLs
    private boolean canArchive(PlannedMove.Part part) {
        var title = part.instance().title();
        var hindrance = check.unarchivable(part);
        if (hindrance.isEmpty()) {
            return true;
        }
        if (!part.told()) {
            throw MoveCheck.refusal(title, hindrance.get());
        }
        context.readBack().note(Phrase.of("move.files.lost", title, hindrance.get()));
        return false;
    }

    private PlannedMove.Volume resolve(PlannedMove.Volume planned) {
        var volume = planned.volume();
        var moving = new MovingVolume(context, mark, volume);
        var original = check.requireMovable(volume);
        bulky = true;
        if (planned.links() == LinksAndAcls.KEPT) {
            check.size(volume).ifPresent(bytes -> room.add(mark.to(), volume.pool(), bytes));
        }
        if (planned.method() == MoveMethod.COPY_FIRST) {
            return copiesFirst(moving, original) ? planned : planned.by(MoveMethod.STOP_FIRST);
        }
        if (!original.hasFiles()
                || planned.links() == LinksAndAcls.KEPT
                || planned.links() == LinksAndAcls.LOST) {
            return planned;
        }
        var survey =
                check.searchInGuest(volume)
                        .filter(seen -> seen.special() || moving.snapshots(original).isEmpty())
                        .orElseGet(() -> inExport(moving.export()));
        room.add(mark.to(), volume.pool(), survey.bytes());
        if (survey.special() && planned.links() == LinksAndAcls.REFUSED) {
            throw MoveCheck.refusal(volume);
        }
        return survey.special() ? planned.by(MoveMethod.ARCHIVE) : planned;
    }

    /// An ISO volume can have no snapshots. A copy on another member is a new volume, so that its
    /// creation is its arrival; LXD 5.0 does not tell it.
    private boolean copiesFirst(MovingVolume moving, StorageVolume original) {
        if (original.contentType().equals(StorageVolume.ISO)) {
            return false;
        }
        var volume = moving.volume();
        var path = moving.export().source().path("snapshots");
        Supplier<Stream<Instant>> taken =
                () ->
                        context
                                .server()
                                .collections()
                                .at(mark.from())
                                .list(path, volume.project(), VolumeSnapshot.class)
                                .stream()
                                .map(VolumeSnapshot::createdAt);
        var since = original.createdAt();
        var hindrance =
                unrefreshable(
                        volume.pool(),
                        () ->
                                moving.snapshots(original).isEmpty()
                                        || (since.isAfter(Instant.EPOCH)
                                                && taken.get().allMatch(since::isBefore)));
        hindrance.ifPresent(reason ->
                context.readBack().note(Phrase.of("move.copiedStopped", volume.title(), reason)));
        return hindrance.isEmpty();
    }
}
