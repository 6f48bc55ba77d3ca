package dev.pileus.domain.recovery;

import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.backups.InstanceRecord;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.storage.PoolDefaults;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the [InstanceRecord] of each of this member's instances current. A record that cannot be
/// written fails no operation, since a full root disk must still be manageable. Thread-safe.
public final class RecordWriter {
    private static final Logger LOG = LoggerFactory.getLogger(RecordWriter.class);

    /// Selects for each complete instance a text that changes whenever its record does.
    private static final String STAMPS =
            """
            SELECT i.id, json_array(i.node_id, i.creation_date, i.revision, i.last_use_date,
                (SELECT group_concat(s.id || ':' || s.revision || ':' || s.creation_date)
                 FROM instances_snapshots s WHERE s.instance_id = i.id),
                (SELECT group_concat(p.name || ':' || p.revision) FROM instances_profiles u
                 JOIN profiles p ON p.id = u.profile_id WHERE u.instance_id = i.id)) AS stamp
            FROM instances i WHERE i.whole AND i.node_id = ?
            """;

    private final Database database;
    private final ThisMember here;
    private final InstanceVolumes volumes;
    private final KeyedLocks work;

    /// The last attempt to write each record, by the instance's row ID.
    private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();

    private record Attempt(String stamp, boolean written) {}

    private record Draft(StoredInstance instance, boolean shared, String text) {}

    public RecordWriter(
            Database database, ThisMember here, InstanceVolumes volumes, KeyedLocks work) {
        this.database = database;
        this.here = here;
        this.volumes = volumes;
        this.work = work;
    }

    /// Writes an instance's record if the instance has changed since the last attempt.
    public void update(Held held) {
        try {
            for (var row :
                    database.read(reader ->
                            reader.select(STAMPS + "AND i.id = ?", here.id(), held.row()))) {
                var last = attempts.get(held.row());
                if (last == null || !last.stamp().equals(row.text("stamp"))) {
                    attempt(held, row.text("stamp"));
                }
            }
        } catch (DatabaseException e) {
            LOG.debug("Writes the record of instance {} later: {}", held.row(), e.getMessage());
        }
    }

    /// Writes the records that [#update] has missed: those from before the daemon's start, those
    /// that have failed, and those changed without the instance's lock. Skips locked instances.
    public void reconcile() throws InterruptedException {
        var stamps = new TreeMap<Long, String>();
        database.read(reader -> reader.select(STAMPS, here.id()))
                .forEach(row -> stamps.put(row.number("id"), row.text("stamp")));
        attempts.keySet().retainAll(stamps.keySet());
        for (var stamp : stamps.entrySet()) {
            if (!new Attempt(stamp.getValue(), true).equals(attempts.get(stamp.getKey()))) {
                work.<RuntimeException>unlessBusy(
                        stamp.getKey(), held -> attempt(held, stamp.getValue()));
            }
        }
    }

    private void attempt(Held held, String stamp) {
        var last = attempts.put(held.row(), new Attempt(stamp, false));
        try {
            database.read(reader -> draft(reader, held)).ifPresent(this::write);
            attempts.put(held.row(), new Attempt(stamp, true));
        } catch (RuntimeException e) {
            if (last == null || last.written()) {
                LOG.warn("The record of instance {} is out of date: {}", held.row(), e.toString());
            }
        }
    }

    private Optional<Draft> draft(Reader reader, Held held) {
        return Instances.find(reader, held.row())
                .filter(instance -> instance.whole() && instance.member() == here.id())
                .map(instance ->
                        new Draft(
                                instance,
                                Instances.hasSharedRoot(reader, instance),
                                format(reader, instance)));
    }

    private static String format(Reader reader, StoredInstance instance) {
        var pool = PoolDefaults.of(reader, InstanceVolumes.rootPool(instance.expandedDevices()));
        return InstanceRecord.format(
                instance, SnapshotsRepository.all(reader, instance), pool.driver());
    }

    private void write(Draft draft) {
        if (draft.shared()) {
            // This replica may not know yet that another member has taken the volume over.
            var _ = Instances.resident(database, here.id(), draft.instance().id());
        }
        RecordFile.write(volumes.whole(draft.instance()), draft.text());
    }
}
