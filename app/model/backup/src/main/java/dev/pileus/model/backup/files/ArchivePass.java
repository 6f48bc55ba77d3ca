package dev.pileus.model.backup.files;

import dev.pileus.base.Sha256;
import dev.pileus.base.tar.TarFiles;
import dev.pileus.base.tar.TarFingerprint;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.Decompression;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// One reading of a whole archive, which compares it with its checksum.
final class ArchivePass {
    private final ItemArchive archive;
    private final Stored stored;
    private final LongConsumer progress;
    private long reported;

    /// Receives the entries of an archive, which are numbered from 0.
    interface Visitor {
        void visit(int number, TarFingerprint file, InputStream content) throws IOException;
    }

    private ArchivePass(ItemArchive archive, InputStream input, LongConsumer progress) {
        this.archive = archive;
        this.stored = new Stored(input);
        this.progress = progress;
    }

    /// Reads an archive, and returns its damage if it has any. The backup is then marked.
    ///
    /// @param progress receives the stored bytes read so far, and may throw to cancel
    /// @throws IOException only from the visitor
    /// @throws FailedException if the store cannot be used, or an intact archive cannot be read
    /// @throws CancellationException if the thread is interrupted
    static Optional<Phrase> read(ItemArchive archive, LongConsumer progress, Visitor visitor)
            throws IOException {
        try (var _ = archive.backup().hold()) {
            var damage = openAndRun(archive, progress, visitor);
            damage.ifPresent(_ -> archive.backup().mark(true));
            return damage;
        }
    }

    private static Optional<Phrase> openAndRun(
            ItemArchive archive, LongConsumer progress, Visitor visitor) throws IOException {
        InputStream input;
        try {
            input = archive.backup().file(archive.item()).open();
        } catch (IOException missing) {
            return Optional.of(unreadable(archive, missing));
        }
        try (input) {
            return new ArchivePass(archive, input, progress).run(visitor);
        }
    }

    private Optional<Phrase> run(Visitor visitor) throws IOException {
        try (var plain = orMalformed(() -> Decompression.of(stored))) {
            var files = new TarFiles(watched(plain));
            int number = 0;
            for (var next = orMalformed(files::next);
                    next.isPresent();
                    next = orMalformed(files::next)) {
                visitor.visit(number++, next.get(), files);
            }
        } catch (Malformed malformed) {
            return Optional.of(
                    damage().orElseThrow(() ->
                            new FailedException(unreadable(archive, malformed.fault))));
        }
        return damage();
    }

    /// Reads the rest of the stored bytes, and compares all of them.
    private Optional<Phrase> damage() {
        var buffer = new byte[1 << 16];
        do {
            report();
        } while (stored.read(buffer, 0, buffer.length) >= 0);
        report();
        return switch (stored.failure) {
            case IOException damaged -> Optional.of(unreadable(archive, damaged));
            case RuntimeException unreachable -> throw unreachable;
            case null, default ->
                    Optional.of(Phrase.of("backup.file.changed", archive.item().file()))
                            .filter(_ -> !stored.sha256().equals(archive.item().sha256()));
        };
    }

    private void report() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
        if (reported != stored.count) {
            reported = stored.count;
            progress.accept(reported);
        }
    }

    /// Reports progress, and keeps the faults of the archive apart from those of the visitor.
    private InputStream watched(InputStream plain) {
        return new FilterInputStream(plain) {
            @Override
            public int read(byte[] buffer, int offset, int length) {
                report();
                int count = orMalformed(() -> in.read(buffer, offset, length));
                if (count < 0) {
                    throw new Malformed(new EOFException("the tarball ends early"));
                }
                return count;
            }
        };
    }

    private static Phrase unreadable(ItemArchive archive, IOException failure) {
        return Phrase.of(
                "backup.file.unreadable", archive.item().file(), ArchiveTransfer.reason(failure));
    }

    private static <T> T orMalformed(Reading<T> reading) {
        try {
            return reading.get();
        } catch (IOException fault) {
            throw new Malformed(fault);
        }
    }

    private interface Reading<T> {
        T get() throws IOException;
    }

    private static final class Malformed extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final IOException fault;

        Malformed(IOException fault) {
            super(fault);
            this.fault = fault;
        }
    }

    /// The stored bytes. A failure ends the stream, and is kept for the verdict.
    private static final class Stored extends InputStream {
        private final DigestInputStream input;
        private long count;
        private @Nullable Exception failure;

        Stored(InputStream source) {
            input = new DigestInputStream(source, Sha256.newDigest());
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            try {
                int read = failure == null ? input.read(buffer, offset, length) : -1;
                count += Math.max(0, read);
                return read;
            } catch (IOException | RuntimeException failed) {
                failure = failed;
                return -1;
            }
        }

        @Override
        public int read() {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        String sha256() {
            return HexFormat.of().formatHex(input.getMessageDigest().digest());
        }
    }
}
