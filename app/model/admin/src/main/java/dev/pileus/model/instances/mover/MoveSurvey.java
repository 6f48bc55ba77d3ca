package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.MoveMethod.LinksAndAcls;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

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
    private final Map<String, Long> bytesByPool = new TreeMap<>();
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
        bytesByPool.forEach(this::requireRoom);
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
        return bulky || bytesByPool.values().stream().anyMatch(bytes -> bytes > SMALL);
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
        var survey = search(part, instance);
        bytesByPool.merge(RootDisks.pool(instance), survey.bytes(), Long::sum);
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
                lostWithRecord(key).or(() -> unrefreshable(RootDisks.pool(instance), areOwn));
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

    private boolean hasSnapshots(InstanceKey key) {
        return !work.snapshots(key).isEmpty();
    }

    /// Only an export shows the snapshots. That of LXD omits the ACLs of shifted files.
    private DiskSurvey search(PlannedMove.Part part, Instance instance) {
        var key = part.instance();
        if (part.why() == MoveMethod.Why.DEPENDENT) {
            return DiskSurvey.UNSEARCHABLE;
        }
        var seen =
                instance.isRunning()
                        ? DiskSurvey.inGuest(context, key, "/")
                        : Optional.<DiskSurvey>empty();
        if (seen.isPresent() && (seen.get().special() || !hasSnapshots(key))) {
            return seen.get();
        }
        if (IdMap.of(instance.config()).shifts() && !capabilities.archives().exportsShiftedAcls()) {
            return DiskSurvey.UNSEARCHABLE;
        }
        return inExport(
                new MoveExport(context, mark, ExportSource.instance(key.project(), key.name())));
    }

    private DiskSurvey inExport(MoveExport export) {
        var project = context.server().projects().get(export.source().project()).value();
        return new ProjectRules(project.config()).blocksExports()
                ? DiskSurvey.UNSEARCHABLE
                : export.read(
                        capabilities.archives().streamsExports(),
                        (content, _) -> DiskSurvey.inExport(content));
    }

    /// Returns false if the user has accepted the server's copy instead.
    ///
    /// @throws FailedException if nothing keeps the instance's hard links and ACLs
    private boolean canArchive(PlannedMove.Part part) {
        var title = part.instance().title();
        var hindrance =
                part.links() == LinksAndAcls.REFUSED
                        ? Optional.of(Phrase.of("move.files.why." + InstanceTexts.word(part.why())))
                        : lostWithRecord(part.instance()).or(this::unreachableTarget);
        if (hindrance.isEmpty()) {
            return true;
        }
        if (!part.told()) {
            throw new FailedException(Phrase.of("move.files.refused", title, hindrance.get()));
        }
        context.readBack().note(Phrase.of("move.files.lost", title, hindrance.get()));
        return false;
    }

    private Optional<Phrase> unreachableTarget() {
        return Optional.of(Phrase.of("move.files.unreachable", mark.to()))
                .filter(_ -> MemberUpload.to(context.server(), mark.to()) == MemberUpload.MOVE);
    }

    /// Returns what the deletion of the original's record would take along.
    private Optional<Phrase> lostWithRecord(InstanceKey key) {
        if (work.hasBackups(key)) {
            return Optional.of(Phrase.of("move.files.why.backups"));
        }
        return Optional.of(Phrase.of("move.files.why.rights"))
                .filter(_ -> capabilities.access().hasIdentities() && mayHaveRights(key));
    }

    /// LXD grants rights on an instance's record. Groups that cannot be read may have some.
    private boolean mayHaveRights(InstanceKey key) {
        return Reads.attempt(() ->
                        context.server()
                                .collections()
                                .list(List.of("auth", "groups"), "", JsonNode.class))
                .map(groups ->
                        groups.stream()
                                .flatMap(group -> group.path("permissions").valueStream())
                                .map(permission -> permission.path("url").asString(""))
                                .map(url ->
                                        url.replaceFirst("(/1\\.0/instances/[^/?]+)/[^?]*", "$1"))
                                .anyMatch(url -> InstanceKey.ofUrl(url).equals(Optional.of(key))))
                .orElse(true);
    }

    private PlannedMove.Volume resolve(PlannedMove.Volume planned) {
        var volume = planned.volume();
        var moving = new MovingVolume(context, mark, volume);
        var original = moving.on(mark.from());
        if (moving.find(mark.to()).isPresent()) {
            throw new FailedException(Phrase.of("move.volume.taken", volume.title(), mark.to()));
        }
        if (!original.usedBy().stream().allMatch(this::isOfMove)) {
            throw new FailedException(Phrase.of("move.volume.used", volume.title()));
        }
        if (VolumeSteps.hasBackups(context.server(), volume.pool(), original)) {
            throw new FailedException(Phrase.of("members.move.refused.BACKUPS", volume.title()));
        }
        bulky = true;
        if (planned.links() == LinksAndAcls.KEPT) {
            volume.usage(context.server(), mark.from())
                    .or(() -> inGuest(volume, (key, path) -> DiskSurvey.size(context, key, path)))
                    .ifPresent(bytes -> bytesByPool.merge(volume.pool(), bytes, Long::sum));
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
                inGuest(volume, (key, path) -> DiskSurvey.inGuest(context, key, path))
                        .filter(seen -> seen.special() || moving.snapshots(original).isEmpty())
                        .orElseGet(() -> inExport(moving.export()));
        bytesByPool.merge(volume.pool(), survey.bytes(), Long::sum);
        if (survey.special() && planned.links() == LinksAndAcls.REFUSED) {
            throw new FailedException(
                    Phrase.of(
                            "move.files.refused",
                            volume.title(),
                            Phrase.of("move.files.why.project")));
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

    private boolean isOfMove(String user) {
        return InstanceKey.ofUrl(user).filter(mark.fellows()::contains).isPresent();
    }

    /// Asks a running container that has mounted the whole of a volume.
    private <T> Optional<T> inGuest(
            AttachedVolume volume, BiFunction<InstanceKey, String, Optional<T>> atPath) {
        for (var instance : instances) {
            for (var device : instance.expandedDevices().values()) {
                if (instance.isRunning()
                        && !instance.isVirtualMachine()
                        && volume.pool().equals(device.get("pool"))
                        && volume.name().equals(device.get("source"))) {
                    var path = "/" + device.getOrDefault("path", "");
                    return atPath.apply(InstanceKey.of(instance), path);
                }
            }
        }
        return Optional.empty();
    }

    private void requireRoom(String pool, long bytes) {
        var space = context.server().storagePools().usage(mark.to(), pool).space();
        long free = space.total() - space.used();
        if (space.total() > 0 && bytes > free) {
            throw new FailedException(
                    Phrase.of(
                            "move.room",
                            pool,
                            mark.to(),
                            new Phrase.Bytes(bytes),
                            new Phrase.Bytes(free)));
        }
    }
}
