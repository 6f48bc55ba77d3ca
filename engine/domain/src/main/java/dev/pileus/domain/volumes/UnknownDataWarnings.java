package dev.pileus.domain.volumes;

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
/// first online member reports the shared pools. Thread-safe.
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
    private final Map<String, List<Finding>> lastSeen = new HashMap<>();

    private List<String> lastImages = List.of();

    /// Whether the last search found files under the name of an incomplete row, which may not own
    /// them.
    private boolean undecided;

    /// A volume or one of its snapshots.
    ///
    /// @param snapshot may be [VolumeDriver#CURRENT]
    private record Item(VolumeName volume, String snapshot) {}

    private record Finding(Item item, String description) {}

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
    public synchronized void reconcile() {
        var messages = new HashMap<String, String>();
        var reported = reportedPools();
        lastSeen.keySet().retainAll(reported);
        undecided = false;
        for (var pool : reported) {
            try {
                lastSeen.put(pool, confirmed(() -> unknownIn(pool)));
            } catch (ApiException e) {
                LOG.debug("Searches storage pool {} for unknown data later: {}", pool, e.text());
            }
            var findings = lastSeen.getOrDefault(pool, List.of());
            message(
                            "Storage pool \"" + pool + "\"",
                            findings.stream().map(Finding::description).toList())
                    .ifPresent(text -> messages.put(Urls.of("storage-pools", pool), text));
        }
        lastImages = confirmed(unknownImages);
        message("The image store", lastImages)
                .ifPresent(text -> messages.put(Urls.of("images"), text));
        warnings.reconcile(WarningType.UNKNOWN_DATA, here.id(), messages);
    }

    /// Searches again if the last search was undecided, or a reported name has since got a row: its
    /// warning would ask for the removal of data that is in use. Otherwise lists no pool.
    public synchronized void reconcileIfOutdated() {
        var imagesChanged = !lastImages.isEmpty() && !unknownImages.get().containsAll(lastImages);
        if (undecided || imagesChanged || lastSeen.keySet().stream().anyMatch(this::isOutdated)) {
            reconcile();
        }
    }

    private boolean isOutdated(String pool) {
        var findings = lastSeen.getOrDefault(pool, List.of());
        if (findings.isEmpty()) {
            return false;
        }
        var known = database.read(reader -> known(reader, pool));
        return findings.stream().map(Finding::item).anyMatch(known::containsKey);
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
    private static <T> List<T> confirmed(Supplier<List<T>> search) {
        var first = Set.copyOf(search.get());
        return first.isEmpty() ? List.of() : search.get().stream().filter(first::contains).toList();
    }

    private List<Finding> unknownIn(String pool) {
        var driver = pools.volumes(pool);
        var present = new ArrayList<Item>();
        for (var kind : List.of(Kind.CONTAINER, Kind.CUSTOM)) {
            driver.list(kind)
                    .forEach((name, snapshots) ->
                            present.addAll(items(new VolumeName(kind, name), snapshots)));
        }
        present.removeIf(
                item -> item.volume().isTemporary() || SnapshotFiles.isTemporary(item.snapshot()));
        var known = database.readLatest(reader -> known(reader, pool));
        undecided |= present.stream().anyMatch(item -> !known.getOrDefault(item, true));
        return present.stream()
                .filter(item -> !known.containsKey(item))
                .map(item -> new Finding(item, describe(driver, item.volume(), item.snapshot())))
                .toList();
    }

    private static List<Item> items(VolumeName volume, List<String> snapshots) {
        var items = new ArrayList<>(List.of(new Item(volume, VolumeDriver.CURRENT)));
        snapshots.forEach(snapshot -> items.add(new Item(volume, snapshot)));
        return items;
    }

    /// Returns the volumes and snapshots that the database expects this member to see in a pool,
    /// and whether the row of each is complete.
    private Map<Item, Boolean> known(Reader reader, String pool) {
        var known = new HashMap<Item, Boolean>();
        var snapshots = SnapshotsRepository.names(reader);
        var instances =
                SharedPools.isShared(reader, pool)
                        ? Instances.all(reader)
                        : Instances.on(reader, here.id());
        for (var instance : instances) {
            if (InstanceVolumes.rootPool(instance.expandedDevices()).equals(pool)) {
                items(
                                VolumeName.container(instance.handle()),
                                snapshots.getOrDefault(instance.id(), List.of()))
                        .forEach(item -> known.put(item, instance.whole()));
            }
        }
        for (var volume : Volumes.all(reader)) {
            if (volume.pool().equals(pool) && volume.isOn(here.id())) {
                var name = VolumeName.custom(volume.project(), volume.name());
                known.put(new Item(name, VolumeDriver.CURRENT), volume.whole());
                for (var snapshot : volume.snapshots()) {
                    known.put(new Item(name, snapshot.name()), snapshot.whole());
                }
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
        var named = String.join(", ", unknown.stream().sorted().limit(MOST_NAMED).toList());
        var rest =
                unknown.size() > MOST_NAMED
                        ? " and %d more".formatted(unknown.size() - MOST_NAMED)
                        : "";
        return Optional.of(
                "%s holds data that the database does not know, and that exports and backups leave out: %s%s. Save what you need, and then remove it on the host"
                        .formatted(place, named, rest));
    }
}
