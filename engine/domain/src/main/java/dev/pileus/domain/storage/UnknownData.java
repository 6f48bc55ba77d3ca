package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.storage.VolumeName.Purpose;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the volumes and snapshots that no row accounts for. A missing row does not show that they
/// are waste, since the database may be older than the pools. Those that are in the way get the
/// name `.kept.NUMBER.NAME`, which no clean-up deletes.
public final class UnknownData {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownData.class);

    /// The purposes under which a temporary volume may hold the only copy of its files.
    private static final Set<Purpose> IRREPLACEABLE =
            Set.of(Purpose.MOVING, Purpose.RESTORED, Purpose.ASIDE);

    /// The code points of a name that fit into the name of a directory beside the prefix.
    private static final int LONGEST_NAME = 55;

    private UnknownData() {}

    /// Frees a volume's name, and keeps what the pool holds under it.
    public static void keep(PoolVolume volume) {
        keep(volume, volume.name().name());
    }

    private static void keep(PoolVolume volume, String formerName) {
        if (volume.exists() || !volume.snapshots().isEmpty()) {
            var kept = volume.sibling(keptName(formerName, name -> volume.sibling(name).exists()));
            volume.adoptSnapshots();
            volume.moveTo(kept);
            LOG.warn("Keeps {} as {}, since the database does not account for it", volume, kept);
        }
    }

    /// Deletes a volume and its known snapshots. If it has others, they stay with the emptied
    /// volume under a kept name, since most drivers cannot hold a snapshot without its volume.
    ///
    /// @param formerName the volume's name before it got a temporary one
    /// @param row the owner's ID in the database
    /// @param known tests whether a snapshot's name is one that the deletion includes
    public static void discardKnown(
            PoolVolume volume, String formerName, long row, Predicate<String> known) {
        var present = volume.snapshots();
        var disposable = present.stream().filter(known.or(SnapshotFiles::isDisposable)).toList();
        if (disposable.size() == present.size()) {
            volume.discard(row);
            return;
        }
        disposable.forEach(volume::deleteSnapshot);
        empty(volume, row);
        keep(volume, formerName);
    }

    private static void empty(PoolVolume volume, long row) {
        var empty = volume.temporary(Purpose.INCOMING, row);
        try {
            empty.create(VolumeSettings.DEFAULT);
            Interrupts.run("The deletion", () -> volume.replaceWith(empty));
        } catch (ApiException e) {
            // A full pool may refuse the empty volume.
            LOG.warn("Keeps the files of {} with its unknown snapshots: {}", volume, e.text());
            empty.delete();
        }
    }

    /// Frees a snapshot's name, and keeps the snapshot that has it.
    static void keepSnapshot(PoolVolume volume, String snapshot) {
        var present = volume.snapshots();
        if (present.contains(snapshot)) {
            var kept = keptName(snapshot, present::contains);
            volume.moveSnapshot(snapshot, kept);
            LOG.warn("Keeps the unknown snapshot {} of {} as {}", snapshot, volume, kept);
        }
    }

    /// Clears a temporary volume whose owner has no row. It is deleted only if its name shows that
    /// it is a working copy or a marker, or that its deletion was committed.
    public static void clearOrphan(PoolVolume temporary) {
        var row = temporary.name().owner().orElseThrow();
        var disposable =
                Stream.of(Purpose.values())
                        .filter(purpose -> !IRREPLACEABLE.contains(purpose))
                        .anyMatch(purpose -> purpose.of(row).equals(temporary.name().name()));
        if (disposable) {
            temporary.delete();
        } else {
            keep(temporary);
        }
    }

    /// Keeps the temporary volumes that already have the ID of a new row, so that recovery does not
    /// take them for its files. An older database gives out IDs a second time.
    public static void keepPredecessors(long row, PoolVolume volume) {
        IRREPLACEABLE.stream()
                .map(purpose -> volume.temporary(purpose, row))
                .filter(PoolVolume::exists)
                .forEach(UnknownData::keep);
    }

    /// Returns whether a name is one that this class gives.
    public static boolean isKept(String name) {
        return name.startsWith(".kept.");
    }

    private static String keptName(String name, Predicate<String> taken) {
        var length = Math.min(LONGEST_NAME, name.codePointCount(0, name.length()));
        var start = name.substring(0, name.offsetByCodePoints(0, length));
        return Stream.iterate(1, number -> number + 1)
                .map(number -> ".kept." + number + "." + start)
                .filter(taken.negate())
                .findFirst()
                .orElseThrow();
    }
}
