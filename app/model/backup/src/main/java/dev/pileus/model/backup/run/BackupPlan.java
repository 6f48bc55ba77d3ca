package dev.pileus.model.backup.run;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.backup.pause.Interruptions;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.hosts.OwnHost;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Takes a backup of a cluster into a store. It is prepared from requests of its own, not from the
/// cached state, since it must know of every list that could not be read.
public final class BackupPlan {
    /// The age from which a plan reads the cluster again before it runs.
    private static final Duration STALE = Duration.ofSeconds(3);

    /// Allows for lists that wait for a dead member.
    private static final Timeouts PATIENT = Timeouts.DEFAULT.patient(Duration.ofMinutes(1));

    private final ClusterConnection connection;
    private final BackupStore store;
    private final BackupPreview preview;
    private final Instant preparedAt;
    private final InstantSource time;

    /// Continues a run, for example with retention.
    public interface Completion {
        /// Receives the new backup, complete or not, while the store is still locked.
        ///
        /// @return remarks for the outcome; one of the tone `DANGER` makes it a failure
        List<Remark> stored(StoredBackup backup);

        /// Receives the reason why a run has stored nothing.
        void failed(Phrase reason);
    }

    private BackupPlan(
            ClusterConnection connection,
            BackupStore store,
            BackupPreview preview,
            Instant preparedAt,
            InstantSource time) {
        this.connection = connection;
        this.store = store;
        this.preview = preview;
        this.preparedAt = preparedAt;
        this.time = time;
    }

    /// Reads the cluster and the store, and changes neither; blocks.
    ///
    /// @throws ClientException if the server, its members or its projects cannot be read
    public static BackupPlan prepare(
            ClusterConnection connection,
            BackupSettings wanted,
            BackupListing stored,
            InstantSource time) {
        var settings = wanted.in(stored.store());
        var api = connection.api().within(PATIENT);
        var survey = BackupSurvey.read(api, settings.scope());
        var layout = Layout.read(api, survey, settings, stored);
        var room = layout.room();
        var obstacles =
                Stream.concat(
                                stored.store().obstacle().or(room::obstacle).stream(),
                                survey.obstacles().stream())
                        .toList();
        var shortages = new ArrayList<Remark>();
        for (var pool : survey.inventory().pools()) {
            if (pool.driver().equals("dir")) {
                for (var member : survey.reachable().keySet()) {
                    room.inPool(api, member, pool.name(), layout.capture().groups())
                            .ifPresent(shortages::add);
                }
            }
        }
        var preview =
                new BackupPreview(
                        ConnectionNames.obvious(connection),
                        settings,
                        survey,
                        layout.capture(),
                        room,
                        shortages,
                        obstacles);
        return new BackupPlan(connection, stored.store(), preview, time.instant(), time);
    }

    /// How the archives are read, and the room for them.
    record Layout(CapturePlan capture, BackupRoom room) {
        /// Does without a snapshot of the default where only that keeps an export from fitting.
        static Layout read(
                ServerApi api, BackupSurvey survey, BackupSettings settings, BackupListing stored) {
            var wanted = read(api, survey, settings, stored, Set.of());
            var cramped = wanted.room.cramped();
            return cramped.isEmpty() ? wanted : read(api, survey, settings, stored, cramped);
        }

        private static Layout read(
                ServerApi api,
                BackupSurvey survey,
                BackupSettings settings,
                BackupListing stored,
                Set<String> cramped) {
            var capture =
                    new CapturePlan(
                            survey.inventory(),
                            survey.candidates(),
                            settings.consistency(),
                            cramped,
                            survey.obscured(),
                            OwnHost.read());
            return new Layout(capture, BackupRoom.read(api, survey, capture, settings, stored));
        }
    }

    public BackupPreview preview() {
        return preview;
    }

    private BackupSettings settings() {
        return preview.settings();
    }

    /// Returns the backup that the run is expected to store, without sizes and checksums.
    public StoredBackup expected() {
        var id = BackupNames.ID.format(preparedAt);
        var manifest =
                new BackupManifest(
                        BackupManifest.versionFor(
                                settings().scope(),
                                preview.capture().expected(),
                                preview.survey().omissions()),
                        preparedAt,
                        preparedAt,
                        preview.survey().source(connection.connection().name()),
                        settings().scope(),
                        preview.capture().expected(),
                        preview.survey().omissions());
        return new StoredBackup(
                id,
                store,
                id + BackupNames.PARTIAL,
                preview.isIncomplete()
                        ? StoredBackup.State.INCOMPLETE
                        : StoredBackup.State.COMPLETE,
                Optional.of(manifest),
                List.of());
    }

    /// Takes the backup; blocks.
    public Outcome run(StepContext context, Progress progress, Completion completion) {
        var api = context.server().within(PATIENT);

        try (var interruptions = new Interruptions(connection, api, time)) {
            // Comes first, so that no fault of the store leaves an instance paused.
            boolean resumed = interruptions.recover();
            try {
                refuse(store.obstacle().stream().toList());
                store.create();
                try (var _ = store.lock()) {
                    return take(api, interruptions, resumed, progress, completion);
                }
            } catch (IOException e) {
                return failed(store.unwritable(e).words(), interruptions, completion);
            } catch (ClientException | FailedException e) {
                return failed(ErrorTexts.of(e), interruptions, completion);
            }
        }
    }

    private Outcome take(
            ServerApi api,
            Interruptions interruptions,
            boolean resumed,
            Progress progress,
            Completion completion)
            throws IOException {

        var started = time.instant();
        progress.tell(Phrase.of("backup.preparing"), -1);
        boolean stale =
                resumed
                        || started.isAfter(preparedAt.plus(STALE))
                        || preview.survey().inventory().hasMoved(api);
        var survey = stale ? BackupSurvey.read(api, settings().scope()) : preview.survey();
        refuse(survey.obstacles());
        var source = survey.source(connection.connection().name());
        var staged = new StagedExports(store, api, source.certificate(), time);
        staged.clearAll();
        // A killed run may have noted its leftovers under an earlier certificate.
        connection.cluster().traits().certificates().stream()
                .filter(certificate -> !certificate.equals(source.certificate()))
                .forEach(earlier -> new StagedExports(store, api, earlier, time).clearAll());
        // Measures a shortage again, which the leftovers of a killed run may have caused.
        var layout =
                stale || !preview.room().refused().isEmpty()
                        ? Layout.read(api, survey, settings(), BackupListing.of(store))
                        : new Layout(preview.capture(), preview.room());
        var capture = layout.capture();
        var room = layout.room();
        refuse(room.obstacle().stream().toList());
        try (var draft = store.begin(started, source)) {
            var files = new DraftFiles(draft);
            // Claims the names in a fixed order, so that each run resolves collisions alike.
            survey.candidates().forEach(one -> files.fileFor(one, one.format(settings())));
            var reads = new SurveyReads();
            var definitions = new DefinitionReader(api, survey, reads).read();
            var queue =
                    new ExportQueue(
                            new ArchiveDownload(api, survey, settings(), files, staged, reads),
                            capture,
                            interruptions,
                            room,
                            progress);
            var items = queue.run();
            new ClusterExport(api, survey, files, reads, progress).run();
            var omissions = ConcurrentChanges.review(api, survey, reads);
            int leftovers = staged.clearAll();
            var manifest =
                    new BackupManifest(
                            BackupManifest.versionFor(settings().scope(), items, omissions),
                            started,
                            time.instant(),
                            source,
                            settings().scope(),
                            items,
                            omissions,
                            files.attachments());
            var backup = draft.publish(manifest, definitions);
            var remarks = new ArrayList<>(backup.remarks());
            remarks.addAll(capture.remarks());
            remarks.addAll(interruptions.remarks());
            if (leftovers > 0) {
                remarks.add(Remark.caution("backup.leftovers", leftovers));
            }
            remarks.addAll(complete(backup, completion));
            boolean done = remarks.stream().noneMatch(one -> one.tone() == Tone.DANGER);
            return new Outcome(done, remarks, queue.states(), Optional.empty());
        } catch (StoreException failed) {
            staged.clearAll();
            throw failed;
        }
    }

    private static List<Remark> complete(StoredBackup backup, Completion completion) {
        try {
            return completion.stored(backup);
        } catch (FailedException e) {
            return List.of(new Remark(Tone.DANGER, e.words()));
        }
    }

    private static void refuse(List<Remark> obstacles) {
        if (!obstacles.isEmpty()) {
            throw new FailedException(obstacles.getFirst().sentences());
        }
    }

    private static Outcome failed(
            Phrase reason, Interruptions interruptions, Completion completion) {
        completion.failed(reason);
        return Outcome.failed(
                Stream.concat(
                                Stream.of(
                                        new Remark(
                                                Tone.DANGER, Phrase.of("backup.failed"), reason)),
                                interruptions.remarks().stream())
                        .toList());
    }
}
