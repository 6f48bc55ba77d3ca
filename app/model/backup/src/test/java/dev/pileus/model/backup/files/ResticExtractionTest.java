package dev.pileus.model.backup.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.testkit.RealRestic;
import dev.pileus.testkit.ResticRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealRestic
class ResticExtractionTest {
    @TempDir Path home;
    @TempDir Path place;

    @Test
    void extractsFromARepositoryUntilAPackIsDamaged() throws IOException {
        var noise = new byte[1 << 18];
        new Random(1).nextBytes(noise);
        var content = HexFormat.of().formatHex(noise);
        var folder = home.resolve("backups");
        var local = ArchivedTree.instance(Map.of()).file("a", content).write(folder);
        var manifest = local.backup().requireManifest();
        var repository = new ResticRepository(Files.createDirectory(home.resolve("restic")));
        var store =
                ResticStore.of(
                        repository.location(), home.resolve("config"), repository.variables());
        ItemArchive archive;
        try (var _ = store.lock();
                var draft = store.begin(manifest.startedAt(), manifest.cluster())) {
            try (var output = draft.create(local.item().file())) {
                Files.copy(ArchivedTree.file(folder), output);
                output.commit();
            }
            archive =
                    new ItemArchive(
                            draft.publish(manifest, local.backup().definitions()), local.item());
        }
        var index = FileIndex.scan(archive, _ -> {});

        new LocalExtraction(index, _ -> {}).to("/a", place.resolve("whole"), false);
        repository.corruptLargestPack();
        var failure =
                FileIndexTest.failure(() ->
                        new LocalExtraction(index, _ -> {})
                                .to("/a", place.resolve("damaged"), false));

        assertThat(place.resolve("whole")).hasContent(content);
        assertThat(failure).contains("is damaged");
        assertThat(place.toFile().list()).containsExactly("whole");
    }
}
