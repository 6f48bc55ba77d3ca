package dev.pileus.model.backup.internal;

import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.internal.Sha256;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.internal.exports.DownloadReader;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.internal.DataIdentity;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Exports one instance or volume into a draft. The archive is written, hashed and tested for its
/// proper end in one pass. Thread-safe.
record ArchiveDownload(
        ServerApi api,
        BackupSurvey survey,
        BackupSettings settings,
        BackupDraft draft,
        StagedExports staged,
        SurveyReads reads) {

    /// Blocks until the archive is on the disk, or leaves no file.
    ///
    /// @param progress receives the bytes downloaded so far
    /// @throws ClientException if a request fails
    /// @throws FailedException if the archive is truncated or cannot be written, or its source is
    ///   gone
    BackupItem export(BackupCandidate one, LongConsumer progress) {
        var format = one.format(settings);
        DownloadReader<BackupItem> reader =
                (content, length) -> save(one, content, length, progress);
        try {
            if (survey.streams(format)) {
                return api.backups().stream(one.source(), format.algorithm(), reader);
            }
            var name = staged.add(one.source());
            try {
                return api.backups().storeAndRead(one.source(), name, format.algorithm(), reader);
            } finally {
                staged.clear(name);
            }
        } catch (IOException e) {
            throw staged.folder().unwritable(e);
        } catch (UncheckedIOException e) {
            throw staged.folder().unwritable(Objects.requireNonNull(e.getCause()));
        }
    }

    private BackupItem save(
            BackupCandidate one, InputStream content, long length, LongConsumer progress)
            throws IOException {
        long free = BackupRoom.free(draft.directory()).orElse(Long.MAX_VALUE);
        if (length > free) {
            throw new FailedException(
                    Phrase.of(
                            "exports.disk.full",
                            settings.folder().toString(),
                            new Phrase.Bytes(length),
                            new Phrase.Bytes(free)));
        }
        var name = draft.fileFor(one, one.format(settings));
        var file = draft.directory().resolve(name);
        var digest = Sha256.newDigest();
        try (var output = new DigestOutputStream(OwnerFiles.open(file), digest)) {
            var copying = new CopyingStream(content, output, progress);
            readToEnd(one, copying);
            if (reads.get(String.join("/", one.source().path()), () -> hasVanished(one))
                    .orElse(false)) {
                throw new FailedException(Phrase.of("backup.vanished"));
            }
            OwnerFiles.sync(file);
            return one.stored(name, copying.count, HexFormat.of().formatHex(digest.digest()));
        } catch (IOException | RuntimeException failed) {
            Files.deleteIfExists(file);
            throw failed;
        }
    }

    private void readToEnd(BackupCandidate one, InputStream archive) {
        try {
            one.format(settings).readToEnd(archive);
        } catch (IOException truncated) {
            throw new FailedException(
                    serverError(one)
                            .map(Phrase::verbatim)
                            .orElseGet(() -> Phrase.of("backup.truncated")));
        }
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

    /// Finds the reason of a failed direct export, which only its operation tells.
    private Optional<String> serverError(BackupCandidate one) {
        var url = "/1.0/" + String.join("/", one.source().path());
        var urls = List.of(url, url + "?project=" + one.project());
        return SurveyReads.optional(api.operations()::list).orElse(List.of()).stream()
                .filter(operation ->
                        operation.hasFailed()
                                && !Collections.disjoint(operation.entityUrls(), urls))
                .map(Operation::err)
                .findFirst();
    }

    /// Writes everything that is read or skipped to another stream. A failed write is unchecked, to
    /// tell it from a malformed archive.
    private static final class CopyingStream extends InputStream {
        private final InputStream source;
        private final OutputStream copy;
        private final LongConsumer progress;
        private long count;

        CopyingStream(InputStream source, OutputStream copy, LongConsumer progress) {
            this.source = source;
            this.copy = copy;
            this.progress = progress;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = source.readNBytes(buffer, offset, length);
            try {
                copy.write(buffer, offset, read);
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
            count += read;
            progress.accept(count);
            return read == 0 && length > 0 ? -1 : read;
        }

        /// Skips nothing, so that a buffered reader goes on in whole buffers.
        @Override
        public long skip(long wanted) {
            return 0;
        }
    }
}
