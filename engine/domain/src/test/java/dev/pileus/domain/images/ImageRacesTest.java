package dev.pileus.domain.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.WriteOutcome;
import dev.pileus.domain.OtherDatabase;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.Architecture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Concurrent changes to a cached image that m1 and m2 hold.
class ImageRacesTest {
    private static final String FINGERPRINT = FolderOfImages.fingerprint("hello");

    private ImageCluster cluster;

    @BeforeEach
    void cacheImage(@TempDir Path folder) {
        cluster = new ImageCluster(folder, "m1", "m2");
        importOn(cluster.one("m1"));
        cluster.configure("cluster.images_minimal_replica", "1");
        run("UPDATE images SET cached = 1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void keepsTheFilesOfAnImageThatIsReplacedBetweenTwoSelects(int select) {
        var slow =
                new SlowReadsDatabase(cluster.database, select, () -> importOn(cluster.one("m1")));

        cluster.restart(2, "m2", slow).copies.forget(FINGERPRINT);
        slow.change();

        assertThat(cluster.holders(FINGERPRINT)).containsExactly("m1", "m2");
        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m1", "m2");
    }

    @Test
    void recordsNoHolderThatDeletedItsFilesDuringTheImport() {
        run("INSERT INTO projects (id, name) VALUES (2, 'other')");
        run("UPDATE images SET project_id = 2");
        Runnable delete =
                () -> {
                    run("DELETE FROM images");
                    cluster.one("m2").copies.forget(FINGERPRINT);
                };

        importOn(cluster.restart(1, "m1", before("INSERT INTO images ", delete)));

        assertThat(cluster.holders(FINGERPRINT)).containsExactly("m1");
        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m1");
    }

    @Test
    void doesNotReplaceAnImageThatGotAnAliasDuringTheImport() {
        Runnable alias =
                () ->
                        cluster.database.change(
                                _ -> AliasesRepository.insert("default", FINGERPRINT, "mine", ""));
        var m1 = cluster.restart(1, "m1", before("INSERT INTO images ", alias));

        assertThat(m1.importImage("hello", ImageRequest.plain()).err()).contains("already exists");

        assertThat(m1.aliased("mine").fingerprint()).isEqualTo(FINGERPRINT);
    }

    @Test
    void doesNotExpireAnImageThatIsUsedJustBeforeTheDeletion() {
        expireDespite(
                () -> cluster.database.change(_ -> cluster.one("m2").images.use(FINGERPRINT)));

        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m1", "m2");
    }

    @Test
    void doesNotExpireAnImageThatIsImportedJustBeforeTheDeletion() {
        expireDespite(() -> importOn(cluster.one("m2")));

        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m1", "m2");
    }

    private void expireDespite(Runnable change) {
        cluster.clock.turn(Duration.ofDays(11));
        var m1 = cluster.restart(1, "m1", before("DELETE FROM images ", change));
        var settings = new ConfigValues(cluster.database);
        var remote =
                new RemoteImages(
                        (_, _) -> {
                            throw new IllegalStateException("No image server");
                        },
                        cluster.database,
                        m1.images,
                        m1.intake,
                        settings,
                        Architecture.X86_64);

        new ImageCache(cluster.database, remote, m1.images, settings, cluster.clock).deleteUnused();

        assertThat(m1.operations.list("default"))
                .filteredOn(operation -> operation.description().equals("Deleting image"))
                .singleElement()
                .satisfies(operation -> assertThat(m1.end(operation).err()).isEmpty());
    }

    /// Returns a database that makes a change just before the first write of a statement.
    private Database before(String statement, Runnable change) {
        var changed = new AtomicBoolean();
        return new OtherDatabase(cluster.database) {
            @Override
            public WriteOutcome write(Batch batch) {
                if (batch.statements().stream().anyMatch(one -> one.sql().startsWith(statement))
                        && !changed.getAndSet(true)) {
                    change.run();
                }
                return super.write(batch);
            }
        };
    }

    private static void importOn(ImageCluster.One member) {
        assertThat(member.importImage("hello", ImageRequest.plain()).err()).isEmpty();
    }

    private void run(String sql) {
        cluster.database.change(_ -> Batch.builder().run(sql).build());
    }
}
