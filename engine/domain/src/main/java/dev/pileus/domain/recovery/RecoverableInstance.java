package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.backups.InstanceRecord;
import dev.pileus.domain.instances.InstanceNames;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.creation.ImportedInstance.ImportedSnapshot;
import dev.pileus.domain.instances.creation.InstanceImport;
import dev.pileus.domain.instances.rules.InstanceRules;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.options.Options;
import dev.pileus.domain.profiles.Devices.KnownNetworks;
import dev.pileus.domain.profiles.Profiles;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// An instance without a row. The pool decides its name and which snapshots it has, since the
/// record lags behind if the host died in a change or the root disk was full.
///
/// @param snapshots the oldest first
record RecoverableInstance(
        PoolVolume files,
        String project,
        String name,
        InstanceRecord record,
        List<ImportedSnapshot> snapshots)
        implements Recoverable {
    /// Reads a volume's record. A snapshot that it lacks gets the instance's configuration.
    ///
    /// @throws ApiException 400 if there is no usable record
    static RecoverableInstance read(PoolVolume files, String project, String name, Instant now) {
        InstanceNames.check(name);
        var record =
                InstanceRecord.parse(
                        RecordFile.read(files)
                                .orElseThrow(() ->
                                        new ApiException(400, "It has no usable backup.yaml")),
                        now);
        var present = files.snapshots();
        var snapshots = new LinkedHashMap<String, ImportedSnapshot>();
        for (var snapshot : record.snapshots()) {
            if (SnapshotFiles.isAmong(present, snapshot.name())) {
                snapshots.put(snapshot.name(), snapshot);
            }
        }
        for (var snapshot : Recoverable.named(present)) {
            snapshots.putIfAbsent(
                    snapshot,
                    new ImportedSnapshot(snapshot, record.own(), now, InstanceSnapshot.NEVER));
        }
        snapshots.keySet().forEach(InstanceNames::checkSnapshot);
        return new RecoverableInstance(
                files, project, name, record, List.copyOf(snapshots.values()));
    }

    /// Returns whether the database has this instance under another name. The UUID alone does not
    /// show that, since a copy can get its source's back from a snapshot.
    boolean isRenamed(Reader reader) {
        var uuid = adapted(record.own()).config().get("volatile.uuid");
        return !reader.select(
                        """
                        SELECT 1 FROM instances i JOIN instances_config c ON c.instance_id = i.id
                        WHERE c.key = 'volatile.uuid' AND c.value = ? AND i.creation_date = ?
                        """,
                        uuid,
                        record.createdAt().toString())
                .isEmpty();
    }

    @Override
    public RecoveryFindings.Entry entry() {
        return new RecoveryFindings.Entry(
                files.pool(), project, Instance.CONTAINER, name, snapshots.size());
    }

    @Override
    public List<String> missing(Reader reader, KnownNetworks networks) {
        var missing = new ArrayList<String>();
        var owner = Projects.owner(reader, project, Feature.PROFILES);
        for (var profile : record.own().profiles()) {
            if (!Profiles.exists(reader, owner, profile)) {
                missing.add("Profile \"%s\" in project \"%s\"".formatted(profile, project));
            }
        }
        for (var device : record.expandedDevices().values()) {
            var network = device.get("network");
            if ("nic".equals(device.get("type"))
                    && network != null
                    && !networks.exists(reader, project, network)) {
                missing.add("Network \"%s\" in project \"%s\"".formatted(network, project));
            }
        }
        return missing;
    }

    @Override
    public Batch insert(Reader reader, ThisMember here) {
        if (!MembersReader.isAtWork(reader, here.id())) {
            throw new ApiException(403, "The cluster member is evacuated: restore it first");
        }
        var owner = Projects.known(reader, project);
        var profiles = InstanceRules.profiles(reader, owner, record.own().profiles());
        var own = adapted(rooted(InstanceRules.expand(reader, record.own(), profiles).devices()));
        InstanceRules.requirePossible(owner, InstanceRules.expand(reader, own, profiles));
        var batch =
                Batch.builder()
                        .add(
                                InstanceStatements.insert(
                                        here.id(),
                                        owner.id(),
                                        name,
                                        own,
                                        profiles,
                                        record.createdAt()))
                        .add(InstanceStatements.recovered(owner.id(), name, record.lastUsedAt()));
        for (var snapshot : snapshots) {
            batch.add(
                    InstanceStatements.snapshot(
                            InstanceStatements.row(owner.id(), name),
                            snapshot.name(),
                            adapted(snapshot.content()),
                            snapshot.createdAt(),
                            snapshot.expiresAt()));
        }
        return batch.build();
    }

    /// Adds the recorded root disk as a local device, unless today's devices have one in this pool.
    private InstanceUpdate rooted(Map<String, Map<String, String>> expanded) {
        var present = InstanceVolumes.rootDevice(expanded);
        if (present.isPresent() && InstanceVolumes.rootPool(expanded).equals(files.pool())) {
            return record.own();
        }
        var recorded =
                InstanceVolumes.rootDevice(record.expandedDevices())
                        .orElseThrow(
                                () -> new ApiException(400, "Its backup.yaml names no root disk"));
        var devices = new TreeMap<>(record.own().devices());
        devices.put(
                present.orElse(recorded),
                record.expandedDevices().getOrDefault(recorded, Map.of()));
        return record.own().withDevices(devices);
    }

    /// Puts a local root disk into this pool. Drops the UUID and MAC addresses of a record with
    /// another name, which may be that of a copy's source.
    private InstanceUpdate adapted(InstanceUpdate content) {
        var own = InstanceVolumes.inPool(content, files.pool());
        return record.handle().equals(files.name().name())
                ? own
                : own.withConfig(Options.without(own.config(), InstanceImport.UNIQUE));
    }
}
