package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.backup.pause.Interruptions;
import dev.pileus.model.backup.run.BackupPlan.Layout;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupListing;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.OwnerFiles;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Need;
import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Exports one instance or volume that is being written to. Takes it at one moment as a backup
/// does, and fails where a backup would be incomplete.
///
/// @param interruptions the pauses that were planned
/// @param faults what is known to prevent one moment
public record LiveExport(
        ClusterConnection connection,
        InstantSource time,
        ExportSource source,
        List<Effect> interruptions,
        List<Phrase> faults) {

    /// Plans the export of an instance or volume; empty if the server's own export will do.
    public record Planning(Entity subject, Path file) implements Need<Optional<LiveExport>> {
        /// Returns no need if the server takes one moment itself, or the instance is stopped.
        public static Optional<Planning> of(Entity subject, Path file, ClusterImage image) {
            boolean mayBeWritten =
                    subject instanceof Entity.Volume
                            || image.instancesOf(subject).stream().anyMatch(Instance::isUp);
            return Optional.of(new Planning(subject, file))
                    .filter(_ ->
                            mayBeWritten && !image.capabilities().archives().exportsOneMoment());
        }

        @Override
        public Optional<LiveExport> read(Sources sources, ClusterImage image) {
            var source = ArchiveExport.sourceOf(subject);
            var api = sources.connection().api();
            var survey = survey(api, source);
            var settings = settings(source, file, "");
            var layout = layout(api, survey, settings);
            var capture = layout.capture();
            var preview =
                    new BackupPreview(
                            "", settings, survey, capture, layout.room(), List.of(), List.of());
            var faults =
                    Stream.concat(
                                    capture.refused().values().stream(),
                                    capture.expected().stream()
                                            .flatMap(item -> fault(item.capture())))
                            .toList();
            boolean captures =
                    survey.candidates().stream().anyMatch(capture::takesSnapshot)
                            || capture.groups().stream()
                                    .anyMatch(group -> !group.targets().isEmpty());
            var live =
                    new LiveExport(
                            sources.connection(),
                            sources.clock(),
                            source,
                            preview.interruptions(),
                            faults);
            return Optional.of(live).filter(_ -> captures || !faults.isEmpty());
        }
    }

    /// Returns what prevents an export with a compression, which is empty for gzip.
    public List<Remark> obstacles(String compression) {
        if (!compression.isEmpty() && !BackupSettings.COMPRESSIONS.contains(compression)) {
            return List.of(Remark.danger("exports.live.compression", compression));
        }
        return faults.stream().map(fault -> new Remark(Tone.DANGER, refusal(), fault)).toList();
    }

    /// Writes the archive, and its drafts into the same private folder; blocks.
    ///
    /// @throws FailedException if it would not show one moment, or an instance stays paused
    public void write(StepContext context, Path target, String compression, boolean withSnapshots)
            throws IOException {
        var api = context.server();
        var settings = settings(source, target, withSnapshots ? compression : "");
        var store = new BackupFolder(Path.of(settings.folder()));
        var survey = survey(api, source);
        var cluster = survey.source("");
        var staged = new StagedExports(store, api, cluster.certificate(), time);
        try (var draft = store.begin(time.instant(), cluster)) {
            var download =
                    new ArchiveDownload(
                            api,
                            survey,
                            settings,
                            new DraftFiles(draft),
                            staged,
                            new SurveyReads());
            var item = capture(context, download);
            var archive = store.path().resolve(store.names().getFirst()).resolve(item.file());
            if (withSnapshots) {
                Files.move(archive, target);
            } else {
                dropSnapshots(archive, settings(source, target, compression).format(), target);
            }
        } finally {
            staged.clearAll();
        }
    }

    private BackupItem capture(StepContext context, ArchiveDownload download) {
        var api = download.api();
        var layout = layout(api, download.survey(), download.settings());
        var refused = Stream.of(layout.capture().refused(), layout.room().refused());
        requireNone(refused.flatMap(reasons -> reasons.values().stream()));
        var group =
                layout.capture().groups().stream()
                        .findFirst()
                        .orElseThrow(() -> new FailedException(Phrase.of("backup.vanished")));
        var pauses = new Interruptions(connection, api, time);
        BackupItem item;
        try (pauses;
                var session = new CaptureSession(group, download)) {
            var disk =
                    session.begin(
                                    CaptureSession.Shared.of(pauses, download, layout.room()),
                                    context.stopped())
                            .getFirst();
            requireNone(fault(disk.capture()));
            double size = layout.room().sizes().getOrDefault(disk.label(), Long.MAX_VALUE);
            item = session.export(disk, bytes -> context.share().accept(Math.min(1, bytes / size)));
        }
        requireNone(fault(item.capture()));
        for (var remark : pauses.remarks()) {
            if (remark.tone() == Tone.DANGER) {
                throw new FailedException(remark.sentences());
            }
        }
        return item;
    }

    /// Copies a gzipped archive without its snapshots. A server sends either all or none, and the
    /// moment was in one of them.
    private static void dropSnapshots(Path archive, ArchiveFormat format, Path target)
            throws IOException {
        var rewrite = new SnapshotRewrite("", new LostAttributes(false), _ -> true);
        try (var input = Files.newInputStream(archive);
                var output = OwnerFiles.open(target)) {
            ArchiveWriting.rewrite(input, rewrite, format, output, _ -> {});
        }
        OwnerFiles.sync(target);
    }

    private static Stream<Phrase> fault(Capture capture) {
        return capture.fault().stream().map(CaptureFault::words);
    }

    private void requireNone(Stream<Phrase> faults) {
        var first = faults.findFirst();
        if (first.isPresent()) {
            throw new FailedException(refusal(), first.get());
        }
    }

    private Phrase refusal() {
        return Phrase.of("exports.live.refused", source.name());
    }

    private static BackupSurvey survey(ServerApi api, ExportSource source) {
        return BackupSurvey.read(api, scope(source)).only(source);
    }

    private static Layout layout(ServerApi api, BackupSurvey survey, BackupSettings settings) {
        return Layout.read(
                api,
                survey,
                settings,
                BackupListing.of(new BackupFolder(Path.of(settings.folder()))));
    }

    private static BackupScope scope(ExportSource source) {
        return new BackupScope(List.of(source.project()), List.of(source.name()));
    }

    private static BackupSettings settings(ExportSource source, Path file, String compression) {
        return new BackupSettings(file.resolveSibling(""), scope(source), compression);
    }
}
