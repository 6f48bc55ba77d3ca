package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.Revision;
import dev.pileus.domain.instances.Expansion;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.VolumeSource;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.SharedPools;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Validates an instance's devices before they are stored.
public final class DeviceChecks {
    private static final String VOLUME =
            """
            SELECT v.id, v.revision FROM storage_volumes v
            JOIN storage_pools p ON p.id = v.storage_pool_id
            WHERE (v.node_id = ? OR %s) AND v.project_id = ? AND v.name = ? AND p.name = ?\
            """
                    .formatted(SharedPools.CONDITION);

    private static final String WITHOUT_VOLUME =
            """
            SELECT id FROM nodes n WHERE NOT EXISTS (
                SELECT 1 FROM storage_volumes v
                JOIN storage_pools p ON p.id = v.storage_pool_id
                WHERE (v.node_id = n.id OR %s) AND v.project_id = ? AND v.name = ? AND p.name = ?)\
            """
                    .formatted(SharedPools.CONDITION);

    private final Devices devices;
    private final DiskSources disks;

    /// Creates the device validator for this member's instances.
    ///
    /// @param disks resolves the sources of disk devices
    public DeviceChecks(Devices devices, DiskSources disks) {
        this.devices = devices;
        this.disks = disks;
    }

    /// Runs the checks that do not depend on the host. Profile devices are validated with their
    /// profile, and are only checked for conflicts here.
    public void check(Reader reader, String project, InstanceUpdate own, Expansion expansion) {
        devices.check(reader, project, own.config(), own.devices());
        Devices.requireDistinct(expansion.devices());
    }

    /// Returns the statements that make an instance update conflict with a concurrent deletion of
    /// the custom volumes that it attaches.
    ///
    /// @param now the instance before the update
    public static Batch claimVolumes(Reader reader, StoredInstance now, Expansion expansion) {
        return claimVolumes(
                reader, now.project(), now.member(), now.expandedDevices(), expansion.devices());
    }

    /// Checks that an instance's custom volumes exist on the member that it moves to, and returns
    /// the statements that make the move conflict with their concurrent deletion.
    ///
    /// @throws ApiException 400 if a volume is missing
    public static Batch claimVolumesOn(Reader reader, StoredInstance instance, long member) {
        var devices = instance.expandedDevices();
        if (membersWithout(reader, instance.project(), devices).contains(member)) {
            throw new ApiException(
                    400, "The target does not have all storage volumes of the instance any more");
        }
        return claimVolumes(reader, instance.project(), member, Map.of(), devices);
    }

    /// Returns statements that increment the revision of each newly attached custom volume, so that
    /// a concurrent deletion conflicts and is retried.
    ///
    /// @param member the ID of the member that has the volumes
    public static Batch claimVolumes(
            Reader reader,
            String project,
            long member,
            Map<String, Map<String, String>> before,
            Map<String, Map<String, String>> devices) {
        var owner = Projects.owner(reader, project, Feature.STORAGE_VOLUMES).id();
        var batch = Batch.builder();
        for (var disk : DiskSources.names(devices)) {
            var keys = devices.getOrDefault(disk, Map.of());
            if (!keys.equals(before.get(disk))) {
                reader.select(
                                VOLUME,
                                member,
                                owner,
                                VolumeSource.of(keys).volume(),
                                keys.getOrDefault("pool", ""))
                        .forEach(row ->
                                batch.add(
                                        new Revision(
                                                        "storage_volumes",
                                                        row.number("id"),
                                                        row.number("revision"))
                                                .next()));
            }
        }
        return batch.build();
    }

    /// Returns the IDs of the members that lack a custom volume required by one of the disks.
    public static Set<Long> membersWithout(
            Reader reader, String project, Map<String, Map<String, String>> devices) {
        var owner = Projects.owner(reader, project, Feature.STORAGE_VOLUMES).id();
        var without = new HashSet<Long>();
        for (var disk : DiskSources.names(devices)) {
            var keys = devices.getOrDefault(disk, Map.of());
            var pool = keys.getOrDefault("pool", "");
            if (!pool.isEmpty() && Flags.isOn(keys.getOrDefault("required", "true"))) {
                reader.select(WITHOUT_VOLUME, owner, VolumeSource.of(keys).volume(), pool)
                        .forEach(row -> without.add(row.number("id")));
            }
        }
        return without;
    }

    /// Checks that the sources of added or changed disks exist on this host.
    ///
    /// @param now the instance before the update
    public void checkHere(StoredInstance now, Expansion expansion) {
        for (var disk : DiskSources.names(expansion.devices())) {
            var keys = expansion.devices().getOrDefault(disk, Map.of());
            if (!keys.equals(now.expandedDevices().get(disk))) {
                try {
                    disks.check(now, disk, keys);
                } catch (ApiException e) {
                    throw new ApiException(
                            400,
                            "Failed add validation for device \"%s\": %s"
                                    .formatted(disk, e.text()));
                }
            }
        }
    }
}
