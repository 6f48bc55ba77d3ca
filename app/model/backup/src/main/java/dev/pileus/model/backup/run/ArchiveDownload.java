package dev.pileus.model.backup.run;

import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveExport;
import dev.pileus.model.archives.ExportRoute;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports one instance, volume or bucket into a draft. The archive is written, hashed and tested
/// for its proper end in one pass. Thread-safe.
record ArchiveDownload(
        ServerApi api,
        BackupSurvey survey,
        BackupSettings settings,
        DraftFiles draft,
        StagedExports staged,
        SurveyReads reads,
        Map<String, ExportRoute> routes) {
    private static final int ATTEMPTS = 3;

    /// How long a server may take to end an export whose stream has ended.
    private static final Duration WIND_UP = Duration.ofSeconds(10);

    /// The most that is read of a stream's needless end. Beyond it the export is broken off, which
    /// the server reports as a failed operation.
    private static final int DRAINED = 256 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveDownload.class);

    ArchiveDownload(
            ServerApi api,
            BackupSurvey survey,
            BackupSettings settings,
            DraftFiles draft,
            StagedExports staged,
            SurveyReads reads) {
        this(api, survey, settings, draft, staged, reads, new ConcurrentHashMap<>());
    }

    /// Blocks until the archive is on the disk, or leaves no file. Tries again if the server breaks
    /// the export off, or if the snapshots change under it.
    ///
    /// @param snapshot the temporary one that replaces the live files; may be empty
    /// @param marked whether the instance may carry the mark of a pause
    /// @param progress receives the bytes downloaded so far
    /// @throws ClientException if a request fails
    /// @throws FailedException if every attempt fails, the archive cannot be written, or its source
    ///   is gone
    BackupItem export(
            BackupCandidate one,
            String snapshot,
            LostAttributes lost,
            boolean marked,
            LongConsumer progress) {
        boolean rewrites = (marked && one.volume() == null) || !snapshot.isEmpty();
        var algorithms =
                new ArrayDeque<>(
                        unpacks(one) && !one.isBucket()
                                ? ArchiveExport.FAST_ALGORITHMS
                                : List.of("gzip"));
        for (int failures = 0; ; ) {
            var before = one.snapshots(api);
            rewrites |= before.stream().anyMatch(StagedExports::isTemporarySnapshot);
            var algorithm =
                    rewrites || unpacks(one) ? algorithms.element() : format(one).algorithm();
            try {
                return new Attempt(this, one, snapshot, lost, rewrites, algorithm, before, progress)
                        .run();
            } catch (ClientException failed) {
                if (!failed.isRefusal(HttpURLConnection.HTTP_BAD_REQUEST)
                        || !fallBack(algorithms)) {
                    throw failed;
                }
                LOG.debug("Exporting {} again, without {}", one.label(), algorithm);
            } catch (BrokenExport broken) {
                // Without the search for attributes, a last attempt needs no live file.
                if (++failures >= ATTEMPTS && !lost.abandon()) {
                    throw new FailedException(broken.reason);
                }
                LOG.info("Exporting {} again: {}", one.label(), broken.reason);
                // A rewritten archive is not affected by further snapshots.
                rewrites |= broken.byNewSnapshot;
                // Older servers notice a missing compressor only during the export.
                fallBack(algorithms);
            } catch (AttributesFound _) {
                LOG.debug("Exporting {} again, with the attributes of its live files", one.label());
            }
        }
    }

    private boolean unpacks(BackupCandidate one) {
        return one.isUnpackedFor(staged.store())
                && (!one.isBucket() || Buckets.format(survey.server()) == ArchiveFormat.GZIP);
    }

    /// Returns the format of the stored file.
    private ArchiveFormat format(BackupCandidate one) {
        return one.isBucket() && !unpacks(one)
                ? Buckets.format(survey.server())
                : one.format(settings);
    }

    private static boolean fallBack(Queue<String> algorithms) {
        return algorithms.size() > 1 && algorithms.poll() != null;
    }

    /// Returns whether a server had no room for an archive.
    static boolean isOutOfSpace(RuntimeException failed) {
        return failed instanceof ClientException client
                && client.failure() instanceof Failure.OperationFailed(var error)
                && error.contains("no space left");
    }

    private ExportRoute route(BackupCandidate one) {
        return routes.computeIfAbsent(
                one.member(), member -> ExportRoute.to(member, api, survey.server()));
    }

    /// Returns whether the name has ceased to mean what was listed. Servers skip files that vanish
    /// during an export, so a move or deletion leaves a well-formed archive that lacks data.
    private boolean hasVanished(BackupCandidate one) {
        var source = one.source();
        var records = api.collections().at(source.member());
        try {
            if (one.volume() != null) {
                var volume = records.get(source.path(), one.project(), StorageVolume.class).value();
                return !DataIdentity.of(one.pool(), volume)
                        .origin()
                        .equals(one.identity().origin());
            }
            var now =
                    BackupCandidate.of(
                            records.get(source.path(), one.project(), Instance.class).value());
            return !now.identity().equals(one.identity())
                    || !now.member().equals(one.member())
                    || !now.pool().equals(one.pool());
        } catch (ClientException failed) {
            if (failed.isNotFound()) {
                return true;
            }
            throw failed;
        }
    }

    /// Waits for the end of a direct export, and returns its error, which only its operation tells.
    private Optional<String> serverError(BackupCandidate one) {
        var url = "/1.0/" + String.join("/", one.source().path());
        var urls = List.of(url, url + "?project=" + one.project());
        return Reads.attempt(api.operations()::list).orElse(List.of()).stream()
                .filter(operation ->
                        operation.description().matches("(?i).*back(ing )?up.*")
                                && !Collections.disjoint(operation.entityUrls(), urls))
                .max(Comparator.comparing(Operation::createdAt))
                .map(last -> new OperationWatch(api, last).await(WIND_UP))
                .map(end -> end instanceof OperationEnd.Failed(var text) ? text : null);
    }

    /// A failure that another attempt may not have.
    private static final class BrokenExport extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Phrase reason;
        private final boolean byNewSnapshot;

        BrokenExport(Phrase reason, boolean byNewSnapshot) {
            this.reason = reason;
            this.byNewSnapshot = byNewSnapshot;
        }

        static BrokenExport byServer(String error) {
            boolean changed =
                    Stream.of("missed writing", "no such file", "File shrank")
                            .anyMatch(error::contains);
            return new BrokenExport(
                    Phrase.of(changed ? "backup.broken.changed" : "backup.broken", error), false);
        }
    }

    /// Discards an archive whose snapshot has turned out to lack attributes.
    private static final class AttributesFound extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /// One request for an archive.
    ///
    /// @param algorithm the compression to ask the server for
    /// @param before the snapshots at its start
    private record Attempt(
            ArchiveDownload owner,
            BackupCandidate one,
            String snapshot,
            LostAttributes lost,
            boolean rewrites,
            String algorithm,
            List<String> before,
            LongConsumer progress) {

        BackupItem run() {
            var staged = owner.staged;

            var export =
                    new ArchiveExport(
                            streams() ? owner.route(one).server() : owner.api,
                            one.source(),
                            new ExportOptions(true, algorithm));
            try {
                var item = export.read(streams(), staged, this::save);
                if (streams() && !snapshot.isEmpty()) {
                    // Lets the server finish before the snapshot is deleted.
                    owner.serverError(one);
                }
                return item;
            } catch (ClientException failed) {
                throw switch (failed.failure()) {
                    case Failure.OperationFailed _ when isOutOfSpace(failed) -> failed;
                    case Failure.OperationFailed(var error) -> BrokenExport.byServer(error);
                    case Failure.ConnectionLost _ -> brokenOff(ErrorTexts.of(failed));
                    default -> failed;
                };
            } catch (SnapshotRewrite.UnreadableIndex | StoreException abandoned) {
                // Lets the server give up before the snapshot is deleted.
                owner.serverError(one);
                throw abandoned;
            } catch (IOException e) {
                throw staged.store().unwritable(e);
            } catch (UncheckedIOException e) {
                throw staged.store().unwritable(Objects.requireNonNull(e.getCause()));
            }
        }

        private boolean streams() {
            return owner.survey.streams(
                    rewrites || owner.unpacks(one) ? ArchiveFormat.GZIP : owner.format(one));
        }

        private BrokenExport brokenOff(Phrase otherwise) {
            return owner.serverError(one)
                    .map(BrokenExport::byServer)
                    .orElseGet(() -> new BrokenExport(otherwise, false));
        }

        private BackupItem save(InputStream content, long length) throws IOException {
            long free = owner.staged.store().free().orElse(Long.MAX_VALUE);
            if (length > free && !rewrites && !owner.staged.store().deduplicates()) {
                throw new FailedException(
                        Phrase.of(
                                "exports.disk.full",
                                owner.settings.folder(),
                                new Phrase.Bytes(length),
                                new Phrase.Bytes(free)));
            }
            var format = owner.format(one);
            var unpacked = new AtomicLong();
            var file =
                    owner.draft.store(
                            owner.draft.fileFor(one, format),
                            output -> {
                                unpacked.set(write(content, format, output));
                                requireUnchanged();
                                if (lost.finish()) {
                                    throw new AttributesFound();
                                }
                            });
            var item = one.stored(file.file(), file.bytes(), file.sha256());
            return item.read(item.capture(), unpacked.get());
        }

        private long write(InputStream content, ArchiveFormat format, OutputStream file) {
            try {
                if (!rewrites) {
                    return owner.unpacks(one)
                            ? ArchiveWriting.unpack(content, file, progress)
                            : ArchiveWriting.copy(content, format, file, progress);
                }
                long size =
                        ArchiveWriting.rewrite(
                                content,
                                new SnapshotRewrite(snapshot, lost),
                                format,
                                file,
                                progress);
                if (streams()) {
                    drain(content);
                }
                return size;
            } catch (IOException truncated) {
                LOG.debug("Cannot read the export of {}", one.label(), truncated);
                throw brokenOff(Phrase.of("backup.truncated"));
            }
        }

        private void drain(InputStream rest) {
            try {
                rest.skipNBytes(owner.route(one).mayBreakOff() ? DRAINED : Long.MAX_VALUE);
            } catch (IOException | ClientException ended) {
                // The archive does not depend on the live files, or on how their export ends.
            }
        }

        /// A deleted snapshot may lack files in the archive. A new one gets into `backup.yaml` but
        /// not into the index, which makes an import fail.
        private void requireUnchanged() {
            var path = String.join("/", one.source().path());
            if (owner.reads.get(path, () -> owner.hasVanished(one)).orElse(false)) {
                throw new FailedException(Phrase.of("backup.vanished"));
            }
            var after = one.snapshots(owner.api);
            boolean deleted =
                    before.stream()
                            .filter(name ->
                                    name.equals(snapshot)
                                            || !StagedExports.isTemporarySnapshot(name))
                            .anyMatch(Predicate.not(after::contains));
            boolean gained = !rewrites && one.volume() == null && !before.containsAll(after);
            if (deleted || gained) {
                throw new BrokenExport(Phrase.of("backup.broken.snapshots"), gained);
            }
        }
    }
}
