package dev.pileus.model.backup.run;

import dev.pileus.base.Deadline;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture.Method;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges the snapshots on `dir` pools, which are copies: they take time and room, and a server
/// cannot cancel them.
record SnapshotCopies(ServerApi api, DiskSizes sizes, BackupRoom room) {
    /// The assumed speed of a copy, until a pause has been measured.
    private static final long BYTES_PER_SECOND = 100_000_000;

    /// The least time that counting the files of a disk gets.
    private static final Duration COUNTING = Duration.ofMinutes(1);

    /// Returns the seconds that a group's pause will take: those of its last one, if that is known,
    /// and those for the bytes that have been added since.
    static long seconds(CaptureGroup group, long bytes, Map<String, BackupItem> previous) {
        var first = group.disks().getFirst();
        var last = previous.get(first.label());
        if (last == null
                || last.capture().method() != Method.PAUSED
                || first.method() != Method.PAUSED) {
            return 1 + Math.ceilDiv(bytes, BYTES_PER_SECOND);
        }
        long before =
                group.disks().stream()
                        .flatMap(disk -> Stream.ofNullable(previous.get(disk.label())))
                        .mapToLong(BackupItem::unpackedBytes)
                        .sum();
        return Math.ceilDiv(last.capture().pauseMillis(), 1000)
                + Math.max(0, bytes - before) / BYTES_PER_SECOND;
    }

    /// Measures a group, and returns why its pause must not begin; blocks. A pause that the user
    /// has chosen is refused only if it would fill a pool.
    Optional<CaptureFault> obstacle(CaptureGroup group, BooleanSupplier stopped) {
        var limit = Collections.max(List.of(COUNTING, group.maxPause()));
        var known = new HashMap<String, Long>();
        for (var disk : group.copied()) {
            var end = Deadline.in(limit);
            var size = sizes.measure(disk, limit, stopped);
            if (size.isEmpty() && end.passed() && !group.insists()) {
                // Copying the files takes longer than counting them.
                return Optional.of(new CaptureFault(Cause.TOO_LARGE, 2 * limit.toSeconds(), ""));
            }
            size.or(() -> Optional.of(room.unpackedSize(disk.label())).filter(bytes -> bytes > 0))
                    .ifPresent(bytes -> known.put(disk.label(), bytes));
        }
        return obstacle(group, known);
    }

    /// Judges a group by the sizes that are known, by label.
    Optional<CaptureFault> obstacle(CaptureGroup group, Map<String, Long> known) {
        var byPool =
                group.copied().stream()
                        .collect(
                                Collectors.groupingBy(
                                        SnapshotCopies::pool, TreeMap::new, Collectors.toList()));
        for (var disks : byPool.values()) {
            var shortage = shortage(disks, known, group.insists());
            if (shortage.isPresent()) {
                return shortage;
            }
        }
        long bytes = known.values().stream().mapToLong(Long::longValue).sum();
        long seconds = seconds(group, bytes, room.previous());
        // Below one second's worth, the estimate is all overhead.
        return !group.insists()
                        && bytes > BYTES_PER_SECOND
                        && seconds > group.maxPause().toSeconds()
                ? Optional.of(new CaptureFault(Cause.TOO_LARGE, seconds, ""))
                : Optional.empty();
    }

    /// Compares the copies in one pool with its room. Disks of unknown size together take at most
    /// what the pool uses.
    private Optional<CaptureFault> shortage(
            List<BackupCandidate> disks, Map<String, Long> known, boolean insists) {
        var first = disks.getFirst();
        long copies = 0;
        long archive = 0;
        for (var disk : disks) {
            long bytes = known.getOrDefault(disk.label(), 0L);
            copies += bytes;
            archive = Math.max(archive, room.stagedBesidePool(disk.label(), bytes));
        }
        var space = StagingSpace.ofPool(api, first.member(), first.pool());
        if (space.isEmpty()) {
            return Optional.empty();
        }
        var free = new StagingSpace(space.get().total() - space.get().used(), false);
        if (!free.holds(copies + archive)) {
            return Optional.of(new CaptureFault(Cause.POOL_FULL, copies + archive, pool(first)));
        }
        boolean unsized = disks.stream().anyMatch(disk -> !known.containsKey(disk.label()));
        return unsized && !insists && !free.holds(space.get().used() + archive)
                ? Optional.of(CaptureFault.of(Cause.SIZE_UNKNOWN, pool(first)))
                : Optional.empty();
    }

    private static String pool(BackupCandidate disk) {
        return disk.member().isEmpty() ? disk.pool() : disk.pool() + "@" + disk.member();
    }
}
