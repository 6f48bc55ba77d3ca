package dev.pileus.model.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.BackupStoreContract;
import dev.pileus.model.backup.store.StoredFile;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;

/// The contract of stores, on a local repository that also holds the snapshots of others.
@RealRestic
class ResticStoreIT extends BackupStoreContract {
    @TempDir private Path directory;
    private @Nullable ResticRepository repository;
    private String foreign = "";

    private ResticRepository repository() {
        try {
            if (repository == null) {
                repository = new ResticRepository(directory);
            }
            return repository;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected BackupStore store() {
        return ResticStore.of(repository().location(), directory, repository().variables());
    }

    /// Adds a snapshot with our host name, file name and first tag, but without the other tags.
    @Override
    protected void addForeignContent() {
        var host = "pileus-" + PROD.certificate().substring(0, 12);
        repository()
                .restic(
                        "backup",
                        "--stdin",
                        "--stdin-filename",
                        "catalog.tar",
                        "--host",
                        host,
                        "--tag",
                        "pileus,mine")
                .reading("foreign")
                .output();
        foreign = repository().restic("snapshots", "--json", "--no-lock").output();
    }

    @Override
    protected void assertForeignContentIsWhole() {
        assertThat(
                        repository()
                                .restic("snapshots", "--json", "--no-lock", "--tag", "mine")
                                .output())
                .isEqualTo(foreign);
        assertThat(
                        repository()
                                .restic(
                                        "dump",
                                        "--no-lock",
                                        "--tag",
                                        "mine",
                                        "latest",
                                        "/catalog.tar")
                                .output())
                .isEqualTo("foreign");
        assertThat(repository().folder().resolve("locks")).isEmptyDirectory();
    }

    /// Changes the pack of the archive, which is the first of the large ones to be written.
    @Override
    protected void corrupt(StoredFile file) throws IOException {
        try (var packs = Files.walk(repository().folder().resolve("data"))) {
            var pack =
                    packs.filter(one -> one.toFile().length() > file.size())
                            .min(Comparator.comparingLong(one -> one.toFile().lastModified()))
                            .orElseThrow();
            ResticRepository.corrupt(pack);
        }
    }
}
