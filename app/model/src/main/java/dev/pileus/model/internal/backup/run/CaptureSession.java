package dev.pileus.model.internal.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.pause.Interruption;
import dev.pileus.model.internal.backup.pause.Interruptions;
import dev.pileus.model.internal.backup.run.CaptureGroup.Disk;
import dev.pileus.model.internal.backup.run.SnapshotRewrite.UnreadableIndex;
import dev.pileus.model.internal.backup.store.BackupItem;
import dev.pileus.model.internal.backup.store.Capture;
import dev.pileus.model.internal.backup.store.Capture.Method;
import dev.pileus.model.internal.steps.StepContext;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings one group to its moment, and exports its archives from there. Not thread-safe.
final class CaptureSession implements AutoCloseable {
    /// After which a server deletes a temporary snapshot itself.
    private static final Duration EXPIRY = Duration.ofDays(1);

    private static final Logger LOG = LoggerFactory.getLogger(CaptureSession.class);

    private final CaptureGroup group;
    private final ArchiveDownload download;

    /// The names of the temporary snapshots, by label.
    private final Map<String, String> snapshots = new HashMap<>();

    /// Why a snapshot was not taken or is not used, by label.
    private final Map<String, RuntimeException> failures = new ConcurrentHashMap<>();

    private @Nullable Interruption interruption;
    private long pauseMillis;

    CaptureSession(CaptureGroup group, ArchiveDownload download) {
        this.group = group;
        this.download = download;
    }

    /// Takes the snapshots, and has resumed the instances when it returns.
    ///
    /// @throws FailedException if a command fails, or a pause does not give one moment
    void begin(Interruptions interruptions, BooleanSupplier stopped) {
        var wanted = group.disks().stream().filter(Disk::snapshot).toList();
        try {
            for (var disk : wanted) {
                snapshots.put(
                        disk.label(), download.staged().addSnapshot(disk.candidate().source()));
            }
        } catch (IOException e) {
            throw download.staged().store().unwritable(e);
        }
        if (!group.targets().isEmpty()) {
            var limit = group.interrupts() ? group.maxPause() : EXPIRY;
            interruption = interruptions.begin(group.targets(), limit, stopped);
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            wanted.forEach(disk -> threads.execute(() -> takeSnapshot(disk)));
        }
        if (interruption != null && group.interrupts()) {
            endPause(interruption.end());
        } else if (interruption != null && snapshotsHoldAll()) {
            interruption.close();
        }
    }

    /// Otherwise the last commands wait for the exports of the live files.
    private boolean snapshotsHoldAll() {
        return failures.isEmpty() && snapshots.size() == group.disks().size();
    }

    private void endPause(Interruption.Result result) {
        if (!failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
        if (!result.intact()) {
            throw new FailedException(
                    result.length().compareTo(group.maxPause()) >= 0
                            ? Phrase.of("backup.pause.exceeded", group.maxPause().toSeconds())
                            : Phrase.of("backup.pause.broken"));
        }
        pauseMillis = Math.max(1, result.length().toMillis());
    }

    private void takeSnapshot(Disk disk) {
        if (group.interrupts() && interruption != null && interruption.isOver()) {
            // The server would freeze the resumed instance again, for as long as it copies.
            return;
        }
        var api = download.api();
        var one = disk.candidate();
        var name = snapshots.getOrDefault(disk.label(), "");
        var expiry = download.staged().time().instant().plus(EXPIRY);
        var volume = one.volume();
        try {
            var accepted =
                    download.staged()
                            .request(
                                    name,
                                    () ->
                                            volume == null
                                                    ? api.instances()
                                                            .snapshot(
                                                                    one.project(),
                                                                    one.name(),
                                                                    new NewSnapshot(
                                                                            name, false, expiry))
                                                    : api.volumes()
                                                            .snapshot(
                                                                    one.pool(),
                                                                    volume,
                                                                    new NewVolumeSnapshot(
                                                                            name, "", expiry)));
            StepContext.detached(api).finish(accepted, EXPIRY);
        } catch (RuntimeException failure) {
            LOG.warn("Cannot take a snapshot of {}", disk.label(), failure);
            failures.put(disk.label(), failure);
        }
    }

    /// Exports one archive. Without a pause, a snapshot that was refused or cannot be exported
    /// leaves it to be read while running.
    BackupItem export(Disk disk, LongConsumer progress) {
        try {
            return read(disk, progress);
        } catch (UnreadableIndex | ClientException failure) {
            var snapshot = snapshots.get(disk.label());
            boolean unreadable = failure instanceof UnreadableIndex;
            if ((unreadable || ArchiveDownload.isOutOfSpace(failure))
                    && snapshot != null
                    && !group.interrupts()
                    && failures.putIfAbsent(disk.label(), failure) == null) {
                LOG.warn("Cannot export the snapshot of {}", disk.label(), failure);
                download.staged().clear(snapshot);
                return export(disk, progress);
            }
            throw unreadable ? new FailedException(Phrase.of("backup.index.unreadable")) : failure;
        }
    }

    private BackupItem read(Disk disk, LongConsumer progress) {
        boolean failed = failures.containsKey(disk.label());
        var snapshot = failed ? "" : snapshots.getOrDefault(disk.label(), "");
        var server = download.survey().server().environment().server();
        var lost =
                new LostAttributes(
                        !snapshot.isEmpty() && !disk.atomic() && !server.equals("pileus"));
        var item = download.export(disk.candidate(), snapshot, lost, group.interrupts(), progress);
        var method =
                failed || disk.idle().stream().anyMatch(this::mayHaveRun)
                        ? Method.RUNNING
                        : disk.method();
        return item.read(
                new Capture(method, method == Method.RUNNING ? 0 : pauseMillis, lost.isAbandoned()),
                item.unpackedBytes());
    }

    private boolean mayHaveRun(Instance listed) {
        try {
            var path = BackupCandidate.of(listed).source().path();
            var now =
                    download.api()
                            .collections()
                            .get(path, listed.project(), Instance.class)
                            .value();
            return now.isUp() || !now.lastUsedAt().equals(listed.lastUsedAt());
        } catch (ClientException unknown) {
            return !unknown.isNotFound();
        }
    }

    /// Gives the instances back, and deletes the snapshots. The run's end tries again.
    @Override
    public void close() {
        try {
            if (interruption != null) {
                interruption.close();
            }
        } finally {
            snapshots.values().forEach(download.staged()::clear);
        }
    }
}
