package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.client.ClientException;
import dev.pileus.model.backup.pause.BeforeCommandException;
import dev.pileus.model.backup.pause.Interruption;
import dev.pileus.model.backup.pause.Interruptions;
import dev.pileus.model.backup.run.CaptureGroup.Disk;
import dev.pileus.model.backup.run.SnapshotRewrite.UnreadableIndex;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.CaptureFault.Cause;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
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

    private final ArchiveDownload download;

    /// The names of the temporary snapshots, by label.
    private final Map<String, String> snapshots = new HashMap<>();

    /// Why a snapshot was not taken, by label.
    private final Map<String, RuntimeException> failures = new ConcurrentHashMap<>();

    private CaptureGroup group;
    private @Nullable Interruption interruption;
    private CaptureTurns.Turn copying = () -> {};
    private long pauseMillis;

    /// What the sessions of one run have in common.
    ///
    /// @param members lets one group at a time keep copies on a member, so that its room is known
    /// @param services keeps the replicas of a service from being paused at once
    record Shared(
            Interruptions interruptions,
            SnapshotCopies copies,
            CaptureTurns members,
            CaptureTurns services) {
        static Shared of(Interruptions interruptions, ArchiveDownload download, BackupRoom room) {
            var sizes = new DiskSizes(download.api(), download.survey().inventory());
            var copies = new SnapshotCopies(download.api(), sizes, room);
            return new Shared(interruptions, copies, new CaptureTurns(), new CaptureTurns());
        }
    }

    /// A pause has not begun, or has not given one moment.
    private static final class PauseException extends FailedException {
        private static final long serialVersionUID = 1L;

        private final transient CaptureFault fault;

        PauseException(CaptureFault fault) {
            super(fault.words());
            this.fault = fault;
        }
    }

    CaptureSession(CaptureGroup group, ArchiveDownload download) {
        this.group = group;
        this.download = download;
    }

    /// Takes the snapshots, and has resumed the instances when it returns. Does without a pause
    /// that fails, unless the user has chosen it.
    ///
    /// @return the disks as they are to be exported
    /// @throws FailedException if a command fails, or a chosen pause does not give one moment
    List<Disk> begin(Shared shared, BooleanSupplier stopped) {
        try {
            copying =
                    shared.members.take(
                            group.copied().stream().map(BackupCandidate::member).toList());
            var obstacle = shared.copies.obstacle(group, stopped);
            if (obstacle.isPresent()) {
                throw new PauseException(obstacle.get());
            }
            try (var _ = shared.services.take(group.services())) {
                takeSnapshots(shared.interruptions, stopped);
            }
        } catch (BeforeCommandException | StoreException failure) {
            throw failure;
        } catch (FailedException | ClientException failure) {
            if (!group.interrupts() || group.insists() || stopped.getAsBoolean()) {
                throw failure;
            }
            LOG.info("Reading {} without a pause", group.disks().getFirst().label(), failure);
            close();
            interruption = null;
            snapshots.clear();
            failures.clear();
            group = group.unpaused(fault(failure));
            takeSnapshots(shared.interruptions, stopped);
        }
        return group.disks().stream().map(this::asTaken).toList();
    }

    private Disk asTaken(Disk disk) {
        var failure = failures.get(disk.label());
        return failure == null ? disk : disk.live(fault(failure));
    }

    private static CaptureFault fault(RuntimeException failure) {
        if (failure instanceof PauseException pause) {
            return pause.fault;
        }
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        return CaptureFault.of(
                Cause.FAILED, english.text(ErrorTexts.reason(ErrorTexts.of(failure))));
    }

    private void takeSnapshots(Interruptions interruptions, BooleanSupplier stopped) {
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
        if (!result.intact() && result.length().compareTo(group.maxPause()) >= 0) {
            throw new PauseException(CaptureFault.of(Cause.TIMED_OUT));
        }
        if (!failures.isEmpty()) {
            throw failures.values().iterator().next();
        }
        if (!result.intact()) {
            throw new PauseException(CaptureFault.of(Cause.STARTED));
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

    /// Exports one archive. A snapshot that cannot be exported leaves it to be read while running,
    /// unless the user has chosen the pause.
    BackupItem export(Disk disk, LongConsumer progress) {
        try {
            return read(disk, progress);
        } catch (UnreadableIndex | ClientException failure) {
            boolean unreadable = failure instanceof UnreadableIndex;
            var reason =
                    unreadable
                            ? new FailedException(Phrase.of("backup.index.unreadable"))
                            : failure;
            if (!(unreadable || ArchiveDownload.isOutOfSpace(failure))
                    || !disk.snapshot()
                    || group.insists()) {
                throw reason;
            }
            LOG.warn("Cannot export the snapshot of {}", disk.label(), failure);
            download.staged().clear(snapshots.getOrDefault(disk.label(), ""));
            return export(
                    disk.live(unreadable ? fault(reason) : CaptureFault.of(Cause.MEMBER_FULL)),
                    progress);
        }
    }

    private BackupItem read(Disk disk, LongConsumer progress) {
        var snapshot = disk.snapshot() ? snapshots.getOrDefault(disk.label(), "") : "";
        var server = download.survey().server().environment().server();
        var lost =
                new LostAttributes(disk.snapshot() && !disk.atomic() && !server.equals("pileus"));
        boolean marked = group.interrupts() && disk.snapshot();
        var item = download.export(disk.candidate(), snapshot, lost, marked, progress);
        var found =
                disk.idle().stream().anyMatch(this::mayHaveRun)
                        ? disk.live(CaptureFault.of(Cause.STARTED)).capture()
                        : disk.capture();
        long paused = found.isOneMoment() ? pauseMillis : 0;
        return item.read(
                new Capture(found.method(), paused, lost.isAbandoned(), found.fault()),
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
            try (var _ = copying) {
                snapshots.values().forEach(download.staged()::clear);
            }
        }
    }
}
