package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.profiles.Devices.KnownNetworks;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.StoragePoolsService;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.UnknownPool;
import dev.pileus.domain.storage.VolumeName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rebuilds the rows of pools, instances and custom volumes from this member's storage, for `incus
/// admin recover`. An import checks everything first, and undoes nothing: after an interruption, it
/// is repeated for the rest. Thread-safe.
public final class RecoveryService {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryService.class);

    private final Database database;
    private final ThisMember here;
    private final StoragePoolsService pools;
    private final KnownNetworks networks;
    private final EventHub events;
    private final InstantSource time;

    public RecoveryService(
            Database database,
            ThisMember here,
            StoragePoolsService pools,
            KnownNetworks networks,
            EventHub events,
            InstantSource time) {
        this.database = database;
        this.here = here;
        this.pools = pools;
        this.networks = networks;
        this.events = events;
        this.time = time;
    }

    /// Returns what [#recover] would import.
    ///
    /// @param wanted only the name counts of a pool that the database knows
    public RecoveryFindings validate(List<NewStoragePool> wanted) {
        return scan(wanted, (_, _) -> {});
    }

    /// Imports the pools and their contents, unless the result names something as missing.
    public RecoveryFindings recover(List<NewStoragePool> wanted) {
        return scan(wanted, this::store);
    }

    private synchronized RecoveryFindings scan(
            List<NewStoragePool> wanted,
            BiConsumer<List<UnknownPool>, List<Recoverable>> whenReady) {
        if (wanted.stream().map(NewStoragePool::name).distinct().count() < wanted.size()) {
            throw new ApiException(400, "A storage pool is named twice");
        }
        var unknown = new ArrayList<UnknownPool>();
        try {
            var scan = new PoolScan(database, here, time.instant());
            for (var pool : wanted) {
                if (isKnown(pool.name())) {
                    scan.add(pool.name(), pools.volumes(pool.name()));
                } else {
                    unknown.add(pools.openUnknown(pool));
                    scan.add(pool.name(), unknown.getLast().volumes());
                }
            }
            var findings = database.readLatest(reader -> scan.check(reader, networks));
            findings.skipped().forEach(text -> LOG.warn("The recovery leaves out {}", text));
            if (findings.missing().isEmpty()) {
                whenReady.accept(unknown, scan.found());
            }
            return findings;
        } finally {
            unknown.forEach(this::releaseUnlessRegistered);
        }
    }

    private void store(List<UnknownPool> unknown, List<Recoverable> found) {
        clearLeftovers(unknown, VolumeName.Kind.CONTAINER, "instances");
        clearLeftovers(unknown, VolumeName.Kind.CUSTOM, "storage_volumes");
        unknown.forEach(pools::register);
        for (var item : found) {
            // Skips a volume that only lacked its row because it was being renamed or deleted.
            if (item.files().exists()) {
                database.change(reader -> item.insert(reader, here));
                events.publish(created(item.entry()).in(item.entry().project()));
            }
        }
    }

    /// Clears the temporary volumes that have the row IDs of a former database, since they would be
    /// taken for the unfinished work of today's rows.
    private void clearLeftovers(List<UnknownPool> unknown, VolumeName.Kind kind, String table) {
        for (var pool : unknown) {
            LocalPools opened = _ -> pool.volumes();
            opened.inventory(List.of(pool.definition().name()), kind)
                    .temporary()
                    .values()
                    .forEach(left -> left.forEach(UnknownData::clearOrphan));
        }
        var temporary =
                pools.inventory(database.read(reader -> Instances.pools(reader, here.id())), kind)
                        .temporary();
        long lastId =
                database.readLatest(reader ->
                        reader.select("SELECT coalesce(max(id), 0) AS id FROM " + table)
                                .only()
                                .number("id"));
        temporary.keySet().removeIf(row -> row <= lastId);
        temporary.values().forEach(left -> left.forEach(UnknownData::clearOrphan));
    }

    private static LifecycleEvent created(RecoveryFindings.Entry entry) {
        return entry.type().equals(Instance.CONTAINER)
                ? LifecycleEvent.of(
                        "instance-created", StoredInstance.url(entry.project(), entry.name()))
                : LifecycleEvent.of(
                        "storage-volume-created",
                        Urls.in(
                                entry.project(),
                                "storage-pools",
                                entry.pool(),
                                "volumes",
                                StorageVolume.CUSTOM,
                                entry.name()));
    }

    private boolean isKnown(String name) {
        return pools.list().stream().anyMatch(pool -> pool.name().equals(name));
    }

    private void releaseUnlessRegistered(UnknownPool pool) {
        try {
            if (!isKnown(pool.definition().name())) {
                pool.deactivate();
            }
        } catch (ApiException e) {
            LOG.warn("Storage pool {} stays mounted: {}", pool.definition().name(), e.text());
        }
    }
}
