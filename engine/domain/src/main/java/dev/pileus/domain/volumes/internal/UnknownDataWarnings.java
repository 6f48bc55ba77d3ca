package dev.pileus.domain.volumes.internal;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.storage.SnapshotFiles;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Kind;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import dev.pileus.domain.volumes.Volumes;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a warning open for each pool, and for the image store, that holds data without a row. The
/// first online member reports the shared pools. Not thread-safe.
public final class UnknownDataWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownDataWarnings.class);
    private static final int MOST_NAMED = 20;

    private final Database database;
    private final ThisMember here;
    private final LocalPools pools;
    private final Peers peers;
    private final WarningsService warnings;
    private final Supplier<List<String>> unknownImages;

    /// What each pool held when it could last be listed.
    private final Map<String, List<String>> lastSeen = new HashMap<>();

    /// Creates the reporter of one member.
    ///
    /// @param unknownImages returns the paths of the image files that have no row
    public UnknownDataWarnings(
            Database database,
            ThisMember here,
            LocalPools pools,
            Peers peers,
            WarningsService warnings,
            Supplier<List<String>> unknownImages) {
        this.database = database;
        this.here = here;
        this.pools = pools;
        this.peers = peers;
        this.warnings = warnings;
        this.unknownImages = unknownImages;
    }

    /// Raises and resolves the warnings to match the disks. Writes nothing if they already do.
    public void reconcile() {
        var messages = new HashMap<String, String>();
        for (var pool : reportedPools()) {
            try {
                lastSeen.put(pool, confirmed(() -> unknownIn(pool)));
            } catch (ApiException e) {
                LOG.debug("Searches storage pool {} for unknown data later: {}", pool, e.text());
            }
            message("Storage pool \"" + pool + "\"", lastSeen.getOrDefault(pool, List.of()))
                    .ifPresent(text -> messages.put(Urls.of("storage-pools", pool), text));
        }
        message("The image store", confirmed(unknownImages))
                .ifPresent(text -> messages.put(Urls.of("images"), text));
        warnings.reconcile(WarningType.UNKNOWN_DATA, here.id(), messages);
    }

    private List<String> reportedPools() {
        var ready =
                new ArrayList<>(database.readLatest(reader -> Instances.pools(reader, here.id())));
        if (peers.online().stream().anyMatch(other -> other.id() < here.id())) {
            ready.removeAll(database.read(SharedPools::names));
        }
        return ready;
    }

    /// Returns what two searches find, since a rename or deletion can mislead one.
    private static List<String> confirmed(Supplier<List<String>> search) {
        var first = Set.copyOf(search.get());
        return first.isEmpty()
                ? List.of()
                : search.get().stream().filter(first::contains).sorted().toList();
    }

    private List<String> unknownIn(String pool) {
        var driver = pools.volumes(pool);
        var present = new HashMap<VolumeName, List<String>>();
        for (var kind : List.of(Kind.CONTAINER, Kind.CUSTOM)) {
            driver.list(kind)
                    .forEach((name, snapshots) ->
                            present.put(new VolumeName(kind, name), snapshots));
        }
        present.keySet().removeIf(VolumeName::isTemporary);
        var known = database.readLatest(reader -> known(reader, pool));
        var unknown = new ArrayList<String>();
        for (var entry : present.entrySet()) {
            var volume = entry.getKey();
            if (!known.containsKey(volume)) {
                unknown.add(describe(driver, volume, VolumeDriver.CURRENT));
            }
            entry.getValue().stream()
                    .filter(name -> !SnapshotFiles.isTemporary(name))
                    .filter(name -> !known.getOrDefault(volume, List.of()).contains(name))
                    .forEach(name -> unknown.add(describe(driver, volume, name)));
        }
        return unknown;
    }

    /// Returns the volumes that the database expects this member to see in a pool, with their
    /// snapshots.
    private Map<VolumeName, List<String>> known(Reader reader, String pool) {
        var known = new HashMap<VolumeName, List<String>>();
        var snapshots = SnapshotsRepository.names(reader);
        var instances =
                SharedPools.isShared(reader, pool)
                        ? Instances.all(reader)
                        : Instances.on(reader, here.id());
        for (var instance : instances) {
            if (InstanceVolumes.rootPool(instance.expandedDevices()).equals(pool)) {
                known.put(
                        VolumeName.container(instance.handle()),
                        snapshots.getOrDefault(instance.id(), List.of()));
            }
        }
        for (var volume : Volumes.all(reader)) {
            if (volume.pool().equals(pool) && volume.isOn(here.id())) {
                known.put(
                        VolumeName.custom(volume.project(), volume.name()),
                        volume.snapshots().stream().map(StoredVolumeSnapshot::name).toList());
            }
        }
        return known;
    }

    private static String describe(VolumeDriver driver, VolumeName volume, String snapshot) {
        var name = snapshot.isEmpty() ? volume.name() : volume.name() + "/" + snapshot;
        return "%s (%s)".formatted(name, driver.location(volume, snapshot));
    }

    private static Optional<String> message(String place, List<String> unknown) {
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        var named = String.join(", ", unknown.stream().limit(MOST_NAMED).toList());
        var rest =
                unknown.size() > MOST_NAMED
                        ? " and %d more".formatted(unknown.size() - MOST_NAMED)
                        : "";
        return Optional.of(
                "%s holds data that the database does not know, and that exports and backups leave out: %s%s. Save what you need, and then remove it on the host"
                        .formatted(place, named, rest));
    }
}
