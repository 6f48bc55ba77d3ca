package dev.pileus.domain.quotas;

import dev.pileus.base.Sizes;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.storage.PoolDefaults;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Keeps a warning open for each pool without quotas in which this member has a disk with a size.
public final class SizeWarnings {
    /// The tables after whose changes the warnings should be reconciled.
    public static final Set<String> TABLES =
            Set.of(
                    "instances_devices_config",
                    "instances_profiles",
                    "profiles_devices_config",
                    "storage_pools_config",
                    "storage_volumes_config");

    private static final String ANY_SIZE =
            """
            SELECT 1 FROM instances_devices_config WHERE key = 'size'
            UNION ALL SELECT 1 FROM profiles_devices_config WHERE key = 'size'
            UNION ALL SELECT 1 FROM storage_volumes_config WHERE key = 'size'
            UNION ALL SELECT 1 FROM storage_pools_config WHERE key = 'volume.size'
            LIMIT 1\
            """;

    /// The number of disks that a warning names.
    private static final int MOST_NAMED = 5;

    private final Database database;
    private final ThisMember here;
    private final WarningsService warnings;

    public SizeWarnings(Database database, ThisMember here, WarningsService warnings) {
        this.database = database;
        this.here = here;
        this.warnings = warnings;
    }

    /// Raises and resolves the warnings to match the disks. Writes nothing if they already do.
    public void reconcile() {
        warnings.reconcile(WarningType.SIZE_IGNORED, here.id(), database.read(this::messages));
    }

    private Map<String, String> messages(Reader reader) {
        if (reader.select(ANY_SIZE).isEmpty()) {
            return Map.of();
        }
        var messages = new TreeMap<String, String>();
        for (var name : Instances.pools(reader, here.id())) {
            var pool = PoolDefaults.of(reader, name);
            var disks = pool.hasQuotas() ? List.<String>of() : sizedDisks(reader, pool);
            if (!disks.isEmpty()) {
                messages.put(Urls.of("storage-pools", name), message(name, disks));
            }
        }
        return messages;
    }

    private List<String> sizedDisks(Reader reader, PoolDefaults pool) {
        var disks = new ArrayList<String>();
        for (var instance : Instances.on(reader, here.id())) {
            var devices = instance.expandedDevices();
            var root = InstanceVolumes.rootDevice(devices).map(devices::get).orElse(Map.of());
            if (pool.pool().equals(root.get("pool")) && size(root, pool.size()) > 0) {
                disks.add("instance %s/%s".formatted(instance.project(), instance.name()));
            }
        }
        for (var volume : Volumes.all(reader)) {
            if (volume.member() == here.id()
                    && volume.pool().equals(pool.pool())
                    && size(volume.config(), 0) > 0) {
                disks.add("volume %s/%s".formatted(volume.project(), volume.name()));
            }
        }
        return disks;
    }

    private static long size(Map<String, String> keys, long otherwise) {
        var size = keys.getOrDefault("size", "");
        return size.isEmpty() ? otherwise : Sizes.parse(size).orElse(0);
    }

    private static String message(String pool, List<String> disks) {
        var named = String.join(", ", disks.stream().limit(MOST_NAMED).toList());
        return "Storage pool \"%s\" has no quotas, so these can grow beyond their size: %s%s"
                .formatted(pool, named, disks.size() > MOST_NAMED ? " and others" : "");
    }
}
