package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets a copy on the target take the name and the definition of its original, which waits under
/// another name until the move has ended. Until then both are parked: neither starts with its
/// daemon, and both can be deleted. An instance that the server moves may be parked too, since LXD
/// 5.0 deletes it and renames a copy.
///
/// @param mark that of the instance
record Replacement(InstanceWork work, MoveMark mark) {
    private static final String PROTECTED = "security.protection.delete";

    static final Map<String, String> PARKING =
            Map.of(MoveMark.PARKED, "true", "boot.autostart", "false", PROTECTED, "false");

    private static final String BARE = "bare";

    /// The further key of a copy that gets its identity and volumes only with its name.
    static final Map<String, String> BARE_COPY = Map.of(MoveMark.PARKED, BARE);

    /// The keys that a rename changes, so that the guest would set itself up again.
    private static final List<String> RESET_BY_RENAME =
            List.of("volatile.cloud-init.instance-id", "volatile.apply_template");

    /// Returns whether parking changes what a server does with a stopped instance.
    static boolean isAffected(Instance instance) {
        return PARKING.keySet().stream().anyMatch(key -> !instance.setting(key).isEmpty());
    }

    /// Returns the values that parking and renaming will change; empty for a key that is not set.
    /// LXD 5.0 renames an instance in its own move too.
    static Map<String, String> held(Instance instance, ProjectRules project) {
        boolean restorable = !project.dropsVolatileKeys(ProjectRules.lowLevelKey(instance));
        return Stream.concat(
                        PARKING.keySet().stream(), RESET_BY_RENAME.stream().filter(_ -> restorable))
                .collect(
                        Collectors.toMap(
                                key -> key, key -> instance.config().getOrDefault(key, "")));
    }

    /// Returns whether a parked instance is a refreshed copy, which lacks its original's identity
    /// and volumes.
    static boolean isBare(Instance parked) {
        return BARE.equals(parked.config().get(MoveMark.PARKED));
    }

    static boolean isParked(Instance instance) {
        return instance.config().containsKey(MoveMark.PARKED);
    }

    /// Returns the definition that a parked instance had before the move.
    static InstanceUpdate unparked(Instance parked) {
        return InstanceWork.withKeys(parked, MoveMark.of(parked).orElseThrow().held());
    }

    /// Checks the copy's snapshots, and gives them the expiry dates that an import drops.
    ///
    /// @throws FailedException if one is missing or has another date
    void verifySnapshots() {
        var copy = mark.copy();
        var arrived =
                work.snapshots(copy).stream()
                        .collect(Collectors.toMap(InstanceSnapshot::name, snapshot -> snapshot));
        for (var wanted : work.snapshots(mark.instance())) {
            var found = arrived.get(wanted.name());
            if (found == null || !isSameSecond(found.createdAt(), wanted.createdAt())) {
                throw new FailedException(Phrase.of("move.snapshotDiffers", wanted.name()));
            }
            if (!isSameSecond(found.expiresAt(), wanted.expiresAt())) {
                var path = List.of("instances", copy.name(), "snapshots", wanted.name());
                var expiry = new InstanceSnapshot.SnapshotUpdate(wanted.expiresAt());
                work.context().server().collections().update(path, copy.project(), expiry, "");
            }
        }
    }

    /// Servers send whole seconds, and have several values for "never".
    private static boolean isSameSecond(Instant one, Instant other) {
        return Math.max(0, one.getEpochSecond()) == Math.max(0, other.getEpochSecond());
    }

    /// Exchanges the names, and gives the copy the original's definition.
    ///
    /// @throws FailedException if the original has run since its stop, or the move was taken over
    void swap() {
        var key = mark.instance();
        var original = work.requireUntouched(key, mark);
        work.rename(key, mark.aside());
        work.rename(mark.copy(), key);
        work.update(key, _ -> unparked(original));
    }
}
