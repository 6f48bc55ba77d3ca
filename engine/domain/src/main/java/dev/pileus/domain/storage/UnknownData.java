package dev.pileus.domain.storage;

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
        if (volume.exists() || !volume.snapshots().isEmpty()) {
            var kept =
                    volume.sibling(
                            keptName(volume.name().name(), name -> volume.sibling(name).exists()));
            volume.adoptSnapshots();
            volume.moveTo(kept);
            LOG.warn("Keeps {} as {}, since the database does not account for it", volume, kept);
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
