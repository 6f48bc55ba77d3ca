package dev.pileus.domain.evacuation;

import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.storage.StaleMount;
import dev.pileus.domain.storage.VolumeName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The progress of taking an instance on a shared pool from an offline member: a row of
/// `instances_takeovers`. Each step is a conditional write, so any leader can continue it, and only
/// one target at a time fences and moves the instance.
///
/// @param source the ID of the offline member
/// @param target the ID of the member that takes the instance; 0 while [Stage#WAITING]
/// @param healing false if a user asked for the move, which is then not retried and starts nothing
/// @param error why the last attempt failed, or empty
record Takeover(
        long instance, long source, long target, Stage stage, boolean healing, String error) {
    /// The stages of taking over an offline member's instance, stored by name in the database.
    enum Stage {
        WAITING,
        /// The target member fences the offline member, and then moves the instance.
        FENCING,
        /// The instance is on the target, which has yet to start it.
        STARTING
    }

    static Takeover waiting(StoredInstance instance, boolean healing) {
        return new Takeover(instance.id(), instance.member(), 0, Stage.WAITING, healing, "");
    }

    static List<Takeover> all(Reader reader) {
        return reader.select("SELECT * FROM instances_takeovers ORDER BY instance_id")
                .list(row ->
                        new Takeover(
                                row.number("instance_id"),
                                row.number("source_id"),
                                row.number("target_id"),
                                Stage.valueOf(row.text("stage")),
                                row.flag("healing"),
                                row.text("error")));
    }

    static Optional<Takeover> find(Reader reader, long instance) {
        return all(reader).stream().filter(takeover -> takeover.instance == instance).findFirst();
    }

    /// Returns whether no online member is working on this takeover, and the instance has not moved
    /// yet.
    boolean isUnattended(Set<Long> online) {
        return stage == Stage.WAITING || (stage == Stage.FENCING && !online.contains(target));
    }

    /// Returns whether the database still has exactly this row.
    boolean isCurrent(Reader reader) {
        return find(reader, instance).filter(this::equals).isPresent();
    }

    /// Returns the batch that stores this takeover. The batch fails if the instance has left the
    /// offline member, or if an earlier takeover of it is already fencing that member.
    Batch insert() {
        return Batch.builder()
                .run(
                        "DELETE FROM instances_takeovers WHERE instance_id = ? AND (source_id <> ? OR stage <> ?)",
                        instance,
                        source,
                        Stage.FENCING.name())
                .one(
                        """
                        INSERT OR IGNORE INTO instances_takeovers (instance_id, source_id, target_id, stage, healing, error)
                        SELECT id, node_id, ?, ?, ?, ? FROM instances WHERE id = ? AND node_id = ?\
                        """,
                        target,
                        stage.name(),
                        healing,
                        error,
                        instance,
                        source)
                .build();
    }

    /// Returns the batch that assigns this takeover to a member for fencing, and records the
    /// offline member's mount of the root disk as stale.
    Batch assign(StoredInstance moved, long member) {
        return Batch.builder()
                .add(advance(member, Stage.FENCING, ""))
                .add(rootMount(moved).store(false))
                .build();
    }

    /// Returns the record of the offline member's mount of the instance's root disk.
    StaleMount rootMount(StoredInstance moved) {
        return StaleMount.of(
                source,
                instance,
                InstanceVolumes.rootPool(moved.expandedDevices()),
                VolumeName.container(moved.handle()));
    }

    Batch fail(String why) {
        return advance(0, Stage.WAITING, why);
    }

    Batch moved() {
        return advance(target, Stage.STARTING, "");
    }

    private Batch advance(long member, Stage next, String why) {
        return Batch.one(
                "UPDATE instances_takeovers SET target_id = ?, stage = ?, error = ? WHERE instance_id = ? AND source_id = ? AND target_id = ? AND stage = ?",
                member,
                next.name(),
                why,
                instance,
                source,
                target,
                stage.name());
    }

    Batch delete() {
        return Batch.one(
                "DELETE FROM instances_takeovers WHERE instance_id = ? AND source_id = ? AND target_id = ? AND stage = ?",
                instance,
                source,
                target,
                stage.name());
    }
}
