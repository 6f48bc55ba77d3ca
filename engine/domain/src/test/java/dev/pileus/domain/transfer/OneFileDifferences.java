package dev.pileus.domain.transfer;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.peers.NoPeers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/// Transfers the file `f` of a volume, always in full.
public final class OneFileDifferences implements Differences, Differences.Sender {
    public static DifferencePulls pulls(Database database, ThisMember here) {
        return new DifferencePulls(
                database,
                here,
                new VolumeDifferences(new OneFileDifferences()),
                new NoPeers(),
                UUID::randomUUID);
    }

    public static void write(Path folder, String text) {
        new OneFileDifferences()
                .apply(folder, new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public Differences.Sender toEmpty() {
        return this;
    }

    @Override
    public Differences.Sender to(InputStream description) {
        return this;
    }

    @Override
    public InputStream describe(Path folder) {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream next(Path folder, Differences.Pass pass) {
        try {
            return Files.newInputStream(folder.resolve("f"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void apply(Path folder, InputStream difference) {
        try {
            Files.write(folder.resolve("f"), difference.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void applyToInstance(Path folder, InputStream difference) {
        apply(folder, difference);
    }

    @Override
    public boolean link(Path from, Path to) {
        return false;
    }

    @Override
    public void applyToLinks(Path folder, InputStream difference) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Fingerprint> fingerprint(Path folder) {
        return Optional.empty();
    }

    @Override
    public void expectClone(Path subvolume) {}

    @Override
    public void suspend() {}

    @Override
    public void close() {}
}
