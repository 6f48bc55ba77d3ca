package dev.pileus.model.backup.store;

import dev.pileus.base.LimitedInput;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/// The files of a backup in a folder of its own. The file `DAMAGED` is its mark.
record FolderFiles(Path directory) implements BackupFiles {
    private static final String MARK = "DAMAGED";

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public InputStream open(String file) throws IOException {
        return Files.newInputStream(directory.resolve(file));
    }

    @Override
    public byte[] readAll(String file) throws IOException {
        return LimitedInput.bytes(directory.resolve(file), DESCRIPTION_LIMIT);
    }

    /// Also checks that no link leads out of the folder.
    @Override
    public Optional<Phrase> checkSize(BackupAttachment item) {
        try {
            var file = directory.resolve(item.file());
            if (!file.toRealPath().startsWith(directory.toRealPath())
                    || !Files.isRegularFile(file)) {
                return Optional.of(Phrase.of("backup.file.foreign", item.file()));
            }
            long size = Files.size(file);
            return size == item.bytes()
                    ? Optional.empty()
                    : Optional.of(Phrase.of("backup.file.size", item.file(), size, item.bytes()));
        } catch (InvalidPathException e) {
            return Optional.of(Phrase.of("backup.file.foreign", item.file()));
        } catch (IOException e) {
            return Optional.of(BackupVerifier.unreadable(location(), e));
        }
    }

    @Override
    public boolean isMarked() {
        return Files.exists(directory.resolve(MARK));
    }

    @Override
    public void mark(boolean damaged) throws IOException {
        if (Files.notExists(directory.resolve(BackupManifest.FILE))) {
            return;
        }
        if (damaged) {
            OwnerFiles.touch(directory.resolve(MARK));
        } else if (isMarked()) {
            Files.deleteIfExists(directory.resolve(MARK));
        }
    }
}
