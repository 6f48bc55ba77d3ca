package dev.pileus.model.forecast.move;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.cluster.work.ConsoleProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// The record of a move that is under way, in the configuration of each of its instances. With what
/// the cluster holds, it tells any console how far the move has come.
///
/// A copy waits on the target as [#copy]. The original becomes [#aside] before the copy takes its
/// name. The mark names its instance, so that it is void in any other copy.
///
/// @param id also marks both copies of each volume, and names the temporary snapshots
/// @param fellows all instances of the move
/// @param runs whether the instance must run afterwards, on either member
/// @param lastStart the instance's `last_used_at`, which changes when it is started
/// @param keys those that it gets on the target; an empty value removes its key
/// @param held the values of the keys that parking and renaming change; empty before that
/// @param owner `user@host` of the console
/// @param until when the move counts as abandoned
public record MoveMark(
        String id,
        InstanceKey instance,
        String from,
        String to,
        List<InstanceKey> fellows,
        List<AttachedVolume> volumes,
        boolean runs,
        Instant lastStart,
        Map<String, String> keys,
        Map<String, String> held,
        String owner,
        long pid,
        Instant since,
        Instant until) {
    public static final String KEY = "user.pileus.move.v1";

    /// The key of an instance that must not start by itself, or be protected, until its move ends.
    public static final String PARKED = "user.pileus.move.parked";

    /// How long a console waits for a move, and how long others leave it alone.
    public static final Duration LIMIT = Duration.ofHours(24);

    private static final String PREFIX = "pileus-move-";

    /// The moves that this process is running. Its other marks are abandoned although it lives.
    private static final Set<String> RUNNING = ConcurrentHashMap.newKeySet();

    public MoveMark {
        Stream.of(id, instance, from, to, lastStart, owner, since, until)
                .forEach(Objects::requireNonNull);
        fellows = List.copyOf(fellows);
        volumes = List.copyOf(volumes);
        keys = Map.copyOf(keys);
        held = Map.copyOf(held);
    }

    /// Creates a mark of this process.
    public static MoveMark own(String id, PlannedMove move, Instance instance, Instant now) {
        var key = InstanceKey.of(instance);
        var part = move.part(key).orElseThrow();
        return new MoveMark(
                id,
                key,
                move.from(),
                move.to(),
                move.instances(),
                move.attached(),
                instance.isUp() || part.starts(),
                instance.lastUsedAt(),
                part.keys(),
                Map.of(),
                ConsoleProcess.current().owner(),
                ProcessHandle.current().pid(),
                now,
                now.plus(LIMIT));
    }

    /// Runs work during which this process's marks of a move are not abandoned.
    public static void during(String id, Runnable work) {
        RUNNING.add(id);
        try {
            work.run();
        } finally {
            RUNNING.remove(id);
        }
    }

    /// Reads the mark of an instance, of its copy or of its original; empty if it has none, an
    /// unreadable one or another instance's.
    public static Optional<MoveMark> of(Instance found) {
        var key = InstanceKey.of(found);
        return read(found)
                .filter(mark ->
                        List.of(mark.instance, mark.copy(), mark.aside()).contains(key)
                                || isServerCopy(key));
    }

    private static Optional<MoveMark> read(Instance found) {
        try {
            return Optional.ofNullable(found.config().get(KEY))
                    .map(text -> Json.mapper().readValue(text, MoveMark.class))
                    .filter(mark -> mark.fellows.contains(mark.instance));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    /// Reads the mark of a parked instance that a user has renamed; empty if the instance that the
    /// mark names is among the others, as after a copy.
    public static Optional<MoveMark> ofRenamed(Instance found, List<Instance> others) {
        return Optional.of(found)
                .filter(_ -> found.config().containsKey(PARKED) && of(found).isEmpty())
                .flatMap(MoveMark::read)
                .filter(mark ->
                        others.stream()
                                .map(InstanceKey::of)
                                .noneMatch(List.of(mark.instance, mark.aside())::contains));
    }

    /// Returns whether a name is that of the copy which LXD 5.0 makes for its own move. It deletes
    /// the original once that copy is whole, and then renames it.
    public static boolean isServerCopy(InstanceKey key) {
        return key.name().startsWith("lxd-move-of-");
    }

    /// Returns one mark for each move that has not ended, the one that tells its latest state.
    public static List<MoveMark> all(List<Instance> instances) {
        var byId = new LinkedHashMap<String, MoveMark>();
        for (var instance : instances) {
            of(instance)
                    .or(() -> ofRenamed(instance, instances))
                    .ifPresent(mark ->
                            byId.merge(
                                    mark.id,
                                    mark,
                                    (one, other) -> other.until.isBefore(one.until) ? other : one));
        }
        return List.copyOf(byId.values());
    }

    /// Returns whether an instance is the copy or the original that a move keeps under another
    /// name.
    public static boolean isTemporary(Instance instance) {
        return instance.name().startsWith(PREFIX)
                && of(instance)
                        .filter(mark -> !mark.instance.name().equals(instance.name()))
                        .isPresent();
    }

    /// Returns an image without the instances that [#isTemporary] matches.
    public static ClusterImage withoutTemporary(ClusterImage image) {
        return image.instances().stream().noneMatch(MoveMark::isTemporary)
                ? image
                : image.withInstances(
                        image.instances().stream()
                                .filter(instance -> !isTemporary(instance))
                                .toList());
    }

    public InstanceKey copy() {
        return temporary(instance, "new");
    }

    public InstanceKey aside() {
        return aside(instance);
    }

    /// Returns the name of the original of any instance of this move.
    public InstanceKey aside(InstanceKey fellow) {
        return temporary(fellow, "old");
    }

    /// Returns the name of the copy of any instance of this move.
    public InstanceKey copy(InstanceKey fellow) {
        return temporary(fellow, "new");
    }

    private InstanceKey temporary(InstanceKey fellow, String role) {
        return new InstanceKey(fellow.project(), prefix() + role + fellows.indexOf(fellow));
    }

    /// Returns how the names of the move's temporary instances and snapshots begin.
    public String prefix() {
        return PREFIX + id + "-";
    }

    /// Returns whether a server's operation works on an instance or volume of this move. Compares
    /// only names, since the URLs of operations differ between servers, and may lack the project.
    public boolean isSubjectOf(Operation operation) {
        var names = new HashSet<String>();
        fellows.forEach(
                key -> names.addAll(List.of(key.name(), copy(key).name(), aside(key).name())));
        volumes.forEach(volume -> names.add(volume.name()));
        return operation.entityUrls().stream()
                .flatMap(url -> Stream.of(url.split("[/?]")))
                .anyMatch(names::contains);
    }

    /// Returns how `pileus plan finish-move` names this move.
    public String arguments() {
        return instance.name() + " --project " + instance.project();
    }

    public boolean concerns(String member) {
        return from.equals(member) || to.equals(member);
    }

    /// Returns whether an instance of this move has been started since its mark was written. A new
    /// record has never been.
    public boolean wasStarted(Instance found) {
        return found.lastUsedAt().isAfter(Instant.EPOCH) && !found.lastUsedAt().equals(lastStart);
    }

    /// Returns whether the move is past its deadline, or was run on this computer and has ended.
    public boolean isAbandoned(Instant now) {
        if (!now.isBefore(until)) {
            return true;
        }
        var console = new ConsoleProcess(owner, pid);
        return console.equals(ConsoleProcess.current())
                ? !RUNNING.contains(id)
                : console.hasEnded();
    }

    /// Returns this mark for an instance that is about to be stopped.
    public MoveMark beforeStop(Instance found, PlannedMove.Part part, Map<String, String> values) {
        return new MoveMark(
                id,
                instance,
                from,
                to,
                fellows,
                volumes,
                found.isUp() || part.starts(),
                found.lastUsedAt(),
                part.keys(),
                values,
                owner,
                pid,
                since,
                until);
    }

    /// Returns the mark of a move that has only its leftovers to delete, which any console may do.
    public MoveMark abandoned() {
        return new MoveMark(
                id,
                instance,
                from,
                to,
                fellows,
                volumes,
                false,
                lastStart,
                keys,
                held,
                owner,
                pid,
                since,
                Instant.EPOCH);
    }

    public String text() {
        return Json.mapper().writeValueAsString(this);
    }
}
