package dev.pileus.domain.images;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.database.Batch;
import dev.pileus.domain.members.MembersReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where images lie in a cluster.
class ImageCopiesTest {
    private static final String FINGERPRINT = FolderOfImages.fingerprint("hello");

    @TempDir Path folder;
    private ImageCluster cluster;

    @BeforeEach
    void start() {
        cluster = new ImageCluster(folder, "m1", "m2", "m3", "m4");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3", "9, 4", "-1, 4"})
    void givesNewImagesToAsManyMembersAsConfigured(String wanted, int copies) {
        cluster.configure("cluster.images_minimal_replica", wanted);
        cluster.one("m2").importImage("hello", ImageRequest.plain());
        assertThat(cluster.holders(FINGERPRINT)).hasSize(copies).contains("m2");
        assertThat(cluster.noted(FINGERPRINT)).isEqualTo(cluster.holders(FINGERPRINT));
    }

    @Test
    void leavesOutWhoIsAwayAndComesBackToThem() {
        cluster.configure("cluster.images_minimal_replica", "-1");
        cluster.offline.add("m3");
        var operation = cluster.one("m1").importImage("hello", ImageRequest.plain());
        assertThat(operation.err()).isEmpty();
        assertThat(cluster.holders(FINGERPRINT)).containsExactly("m1", "m2", "m4");
        cluster.offline.clear();
        cluster.one("m1").copies.repair();
        await().untilAsserted(() -> assertThat(cluster.noted(FINGERPRINT)).hasSize(4));
        assertThat(cluster.holders(FINGERPRINT)).hasSize(4);
    }

    @Test
    void givesNewcomersWhatTheyShallHave() {
        cluster.configure("cluster.images_minimal_replica", "-1");
        cluster.one("m1").importImage("hello", ImageRequest.plain());
        cluster.join(9, "m9");
        cluster.one("m1").copies.repair();
        await().untilAsserted(() -> assertThat(cluster.noted(FINGERPRINT)).contains("m9"));
    }

    @Test
    void spreadsTheLoad() {
        cluster.configure("cluster.images_minimal_replica", "2");
        for (var text : List.of("a", "b", "c", "d")) {
            cluster.one("m1").importImage(text, ImageRequest.plain());
        }
        for (var name : List.of("m2", "m3", "m4")) {
            assertThat(cluster.one(name).files.fingerprints()).as(name).hasSizeBetween(1, 2);
        }
    }

    @Test
    void fetchesWhatIsAskedForAndChecksIt() throws IOException {
        cluster.configure("cluster.images_minimal_replica", "2");
        cluster.one("m1").importImage("hello", ImageRequest.plain());
        var holders = cluster.holders(FINGERPRINT);
        var first = cluster.one(holders.getFirst()).files.files(FINGERPRINT).getFirst();
        Files.writeString(first.path(), "damaged");

        cluster.one("m4").copies.requireHere(FINGERPRINT);
        cluster.one("m4").copies.requireHere(FINGERPRINT);

        var file = cluster.one("m4").files.files(FINGERPRINT).getFirst();
        assertThat(file.path()).hasContent("hello");
        assertThat(cluster.noted(FINGERPRINT)).contains("m4");
        assertThat(cluster.one("m4").files.names()).containsExactly(FINGERPRINT);
    }

    @Test
    void takesNoOtherPartsForTheSameImage() {
        var m1 = cluster.one("m1");
        m1.importImage("hello", ImageRequest.plain());
        var split = m1.files.parcel("hello").with(true);
        assertRefused(
                409,
                "This server has an image of the same fingerprint in other parts",
                () -> m1.copies.keep(split, FINGERPRINT, () -> {}));
        assertThat(m1.files.files(FINGERPRINT)).hasSize(1);
    }

    @Test
    void saysWhenNobodyCanGiveIt() {
        cluster.configure("cluster.images_minimal_replica", "1");
        cluster.one("m1").importImage("hello", ImageRequest.plain());
        cluster.offline.add("m1");
        assertRefused(
                404,
                "Image \"" + FINGERPRINT + "\" lies on no member that can be reached",
                () -> cluster.one("m4").copies.requireHere(FINGERPRINT));
        assertRefused(404, "Image not found", () -> cluster.one("m4").copies.requireHere("ffff"));
    }

    @Test
    void rescuesWhatOnlyTheLeavingMemberHas() {
        cluster.configure("cluster.images_minimal_replica", "1");
        cluster.one("m2").importImage("hello", ImageRequest.plain());
        var hooks = new ImageMemberHooks(cluster.one("m1").copies);
        assertThat(remains(hooks)).contains("images: " + FINGERPRINT);
        var leaving =
                cluster.database.read(MembersReader::all).stream()
                        .filter(member -> member.name().equals("m2"))
                        .findFirst()
                        .orElseThrow();

        cluster.one("m1").copies.rescue(leaving);

        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m1", "m2");
        assertThat(remains(hooks)).isEmpty();
    }

    @Test
    void keepsAndReportsTheFilesOfAnImageWithoutARow() {
        cluster.one("m1").importImage("hello", ImageRequest.plain());
        cluster.offline.add("m2");
        var one = cluster.one("m1");
        one.end(one.images.delete("default", FINGERPRINT));
        assertThat(cluster.holders(FINGERPRINT)).containsExactly("m2");
        cluster.offline.clear();
        cluster.one("m2").copies.tidy();
        cluster.one("m2").copies.leave();
        assertThat(cluster.holders(FINGERPRINT)).containsExactly("m2");
        assertThat(cluster.one("m2").copies.unknown()).containsExactly(FINGERPRINT);
    }

    @Test
    void recordsAHolderThatTheDatabaseHasMissed() {
        cluster.one("m1").importImage("hello", ImageRequest.plain());
        cluster.database.change(_ -> Batch.run("DELETE FROM images_nodes"));

        cluster.one("m2").copies.tidy();

        assertThat(cluster.noted(FINGERPRINT)).containsExactly("m2");
        assertThat(cluster.one("m2").copies.unknown()).isEmpty();
    }

    /// What forbids that m2 is removed.
    private Optional<String> remains(ImageMemberHooks hooks) {
        return cluster.database.read(reader -> hooks.remains(reader, 2));
    }
}
