package dev.pileus.model.backup.run;

import dev.pileus.client.ClientException;
import dev.pileus.model.backup.pause.Interruptions;
import dev.pileus.model.backup.run.CaptureGroup.Disk;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the exports of one backup, on several members at once. Each candidate ends as an item or as
/// an omission.
final class ExportQueue {
    /// Lets a member pack one archive while another is downloaded.
    static final int PER_MEMBER = 2;

    private static final int AT_ONCE = 8;
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(250);

    /// The most that an unfinished export counts, since its size is an estimate.
    private static final double ALMOST = 0.95;

    private static final Logger LOG = LoggerFactory.getLogger(ExportQueue.class);

    private final ArchiveDownload download;
    private final List<BackupCandidate> candidates;
    private final CapturePlan capture;
    private final CaptureSession.Shared shared;
    private final BackupRoom room;
    private final PlannedChange.Progress progress;
    private final SurveyReads reads;
    private final Map<String, BackupItem> items = new ConcurrentHashMap<>();
    private final Map<String, Phrase> failures = new ConcurrentHashMap<>();
    private final Map<String, Long> received = new ConcurrentHashMap<>();
    private final AtomicReference<StoreException> storeFailure = new AtomicReference<>();
    private volatile boolean cancelled;

    ExportQueue(
            ArchiveDownload download,
            CapturePlan capture,
            Interruptions interruptions,
            BackupRoom room,
            PlannedChange.Progress progress) {
        this.capture = capture;
        this.shared = CaptureSession.Shared.of(interruptions, download, room);
        this.download = download;
        this.candidates = download.survey().candidates();
        this.room = room;
        this.progress = progress;
        this.reads = download.reads();
    }

    /// Blocks until all exports have ended or the user cancels, and returns those that succeeded.
    ///
    /// @throws StoreException as soon as the exports have been broken off because of it
    List<BackupItem> run() {
        failures.putAll(room.refused());
        failures.putAll(capture.refused());
        var byMember =
                capture.groups().stream()
                        .map(group -> group.without(failures.keySet()))
                        .filter(group -> !group.disks().isEmpty())
                        .collect(
                                Collectors.groupingBy(
                                        this::exporter,
                                        TreeMap::new,
                                        Collectors.toCollection(ConcurrentLinkedQueue::new)));
        // Uses virtual threads, whose blocked reads an interrupt ends.
        try (var workers =
                Executors.newFixedThreadPool(
                        AT_ONCE, Thread.ofVirtual().name("backup").factory())) {
            for (int turn = 0; turn < PER_MEMBER; turn++) {
                for (var queue : byMember.entrySet()) {
                    if (turn < room.exportsAtOnce(queue.getKey())) {
                        workers.execute(() -> work(queue.getValue()));
                    }
                }
            }
            workers.shutdown();
            cancelled = !await(workers) || isStopped();
            workers.shutdownNow();
        }
        if (storeFailure.get() != null) {
            throw storeFailure.get();
        }
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        for (var one : candidates) {
            var failure = failures.get(one.label());
            if (failure != null) {
                reads.omit(Reason.FAILED, one.label(), english.text(failure));
            } else if (!items.containsKey(one.label())) {
                reads.omit(cancelled ? Reason.CANCELLED : Reason.FAILED, one.label(), "");
            }
        }
        return candidates.stream()
                .flatMap(one -> Stream.ofNullable(items.get(one.label())))
                .toList();
    }

    /// Returns the final state of each row of the plan.
    Map<Object, State> states() {
        return candidates.stream()
                .collect(Collectors.toMap(BackupCandidate::label, this::finalState));
    }

    private State finalState(BackupCandidate one) {
        return items.containsKey(one.label())
                ? State.DONE
                : new State(Phrase.of("backup.stage.missing"), Tone.DANGER);
    }

    /// Reports the progress until the workers have ended; returns false if cancelled before.
    private boolean await(ExecutorService workers) {
        try {
            while (!isStopped()) {
                report();
                if (workers.awaitTermination(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    return true;
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void work(Queue<CaptureGroup> queue) {
        for (var group = queue.poll(); group != null && !isStopped(); group = queue.poll()) {
            group.disks()
                    .forEach(one ->
                            progress.tell(
                                    one.label(),
                                    new State(Phrase.of("plan.stage.running"), Tone.OK)));
            try (var session = new CaptureSession(group, download)) {
                session.begin(shared, this::isStopped).stream()
                        .takeWhile(_ -> !isStopped())
                        .forEach(one -> export(session, one, queue));
            } catch (RuntimeException failure) {
                group.disks().forEach(one -> fail(one.candidate(), failure, queue));
            }
        }
    }

    private void export(CaptureSession session, Disk one, Queue<CaptureGroup> queue) {
        try {
            items.put(one.label(), session.export(one, bytes -> received.put(one.label(), bytes)));
            progress.tell(one.label(), State.DONE);
        } catch (RuntimeException failure) {
            fail(one.candidate(), failure, queue);
        }
    }

    private void fail(BackupCandidate one, RuntimeException failure, Queue<CaptureGroup> queue) {
        if (failure instanceof StoreException fatal && !isStopped()) {
            storeFailure.compareAndSet(null, fatal);
        }
        if (isStopped() || items.containsKey(one.label())) {
            return;
        }
        LOG.warn("Cannot export {}", one.label(), failure);
        failures.put(one.label(), ErrorTexts.reason(ErrorTexts.of(failure)));
        // Gives up on a lost member, instead of waiting for a timeout for each of its exports.
        if (failure instanceof ClientException
                && BackupSurvey.probe(download.api(), one.member()).isEmpty()) {
            queue.removeIf(group -> exporter(group).equals(download.survey().exporter(one)));
            reads.omit(Reason.UNREACHABLE, download.survey().exporter(one), "");
        }
        progress.tell(one.label(), finalState(one));
    }

    private boolean isStopped() {
        return cancelled || progress.isStopped() || storeFailure.get() != null;
    }

    private String exporter(CaptureGroup group) {
        return download.survey().exporter(group.disks().getFirst().candidate());
    }

    private void report() {
        double done =
                received.keySet().stream()
                                .filter(label ->
                                        !items.containsKey(label) && !failures.containsKey(label))
                                .mapToDouble(label ->
                                        Math.min(
                                                ALMOST,
                                                (double) received.getOrDefault(label, 0L)
                                                        / room.sizes()
                                                                .getOrDefault(
                                                                        label, Long.MAX_VALUE)))
                                .sum()
                        + items.size()
                        + failures.size();
        var bytes = new Phrase.Bytes(received.values().stream().mapToLong(Long::longValue).sum());
        progress.tell(
                Phrase.of("backup.progress", items.size(), candidates.size(), bytes),
                Math.min(1, done / Math.max(1, candidates.size())));
    }
}
