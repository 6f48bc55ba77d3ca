package dev.pileus.model.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.backup.store.BackupVerifier;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealRestic
class ResticStoreTest {
    @TempDir private Path directory;

    @Test
    void storesEqualDataOnceAndGivesItBackToResticAlone() throws IOException {
        var repository = new ResticRepository(directory);
        var store = ResticStore.of(repository.location(), directory, repository.variables());
        var first = ResticSamples.write(store, ResticSamples.NOW);
        var second = ResticSamples.write(store, ResticSamples.NOW);

        assertThat(store.list()).containsExactly(second, first).allMatch(StoredBackup::isComplete);
        assertThat(ResticStore.added(first).orElseThrow()).isGreaterThan(3_000_000);
        assertThat(ResticStore.added(second).orElseThrow()).isLessThan(10_000);
        assertThat(BackupVerifier.verify(second, _ -> {})).isEmpty();
        var script =
                """
                cd "$1" && restic dump --tag "pileus-backup=$2" --path /catalog.tar latest /catalog.tar | tar x &&
                mkdir -p instances/default &&
                while read -r id bytes file; do
                  restic dump "$id" "/$(echo "$file" | sed 's|/|--|g')" > "$file"
                done < snapshots.txt && sha256sum -c SHA256SUMS
                """;
        var variables = new HashMap<>(repository.variables());
        variables.put("RESTIC_REPOSITORY", repository.folder().toString());
        assertThat(
                        Command.of("sh", "-c", script, "-", directory.toString(), first.name())
                                .in(variables)
                                .output())
                .contains("web.tar: OK", "manifest.json: OK");

        try (var _ = store.lock()) {
            store.remove(List.of(first.name()), Map.of(), _ -> {});
            assertThat(store.sweep()).isEmpty();
        }
        assertThat(store.list()).containsExactly(second);
    }

    @Test
    void theStepsOfTheGuideWorkInARepositoryAndInItsCopy() throws IOException {
        var repository = new ResticRepository(directory);
        var store = ResticStore.of(repository.location(), directory, repository.variables());
        var backup = ResticSamples.write(store, ResticSamples.NOW);
        try (var cut =
                store.begin(ResticSamples.NOW, ResticSamples.PROD)
                        .create(ResticSamples.file("web"))) {
            cut.write(ResticSamples.content(), 0, 1000);
            cut.commit();
        }
        var copy = new ResticRepository(directory.resolve("copy"));
        copy.restic(
                        "copy",
                        "--no-cache",
                        "--from-repo=" + repository.folder(),
                        "--from-password-file=" + directory.resolve("password"))
                .output();
        var steps =
                Files.readString(Path.of("../../docs/guide/en/backup-restic.md"))
                        .replaceFirst("(?s).*(export RESTIC_REPOSITORY=.*)incus import.*", "$1");

        for (var source : List.of(repository, copy)) {
            var catalog =
                    ResticStore.of(source.location(), directory, source.variables())
                            .refresh()
                            .catalog(backup.name())
                            .orElseThrow();
            var typed =
                    steps.replace(" ID ", " " + catalog.id() + " ")
                            .replace("=RUN", "=" + catalog.run())
                            .replace("/mnt/nas/restic", source.folder().toString());
            var sum = backup.items().getFirst().sha256();
            assertThat(
                            Command.of(
                                            "sh",
                                            "-ec",
                                            "cd \"$1\"\n" + typed,
                                            "-",
                                            directory.toString())
                                    .in(source.variables())
                                    .output())
                    .contains(sum + "  web.tar", sum + "  instances/default/web.tar");
        }
    }

    @Test
    void createsARepositoryOnlyOnRequestAndNeverOverAnother() throws IOException {
        var repository = new ResticRepository(directory);
        var absent = ResticStore.of(repository.location() + "2", directory, repository.variables());
        var present = ResticStore.of(repository.location(), directory, repository.variables());

        assertThatThrownBy(() -> ResticSamples.write(absent, ResticSamples.NOW))
                .hasMessageContaining("no_repository");
        assertThat(absent.isInitialized()).isFalse();
        assertThatThrownBy(present::initialize).hasMessageContaining("fault.exists");
        assertThat(present.isInitialized()).isTrue();
        present.access().remember("wrong");
        assertThatThrownBy(present::isInitialized).hasMessageContaining("wrong_password");
    }
}
