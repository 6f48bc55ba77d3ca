package dev.pileus.domain.images;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.ImageAlias.ImageAliasUpdate;
import dev.pileus.api.Operation;
import dev.pileus.api.Project.NewProject;
import dev.pileus.database.Batch;
import dev.pileus.domain.Clock;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.images.ImagesService.ProjectImages;
import dev.pileus.domain.operations.TokenOperations;
import dev.pileus.domain.projects.ProjectsService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Images of one server.
class ImagesTest {
    private static final String FINGERPRINT = FolderOfImages.fingerprint("hello");

    @TempDir Path folder;
    private ImageCluster cluster;
    private ImageCluster.One server;
    private ImageAliasesService aliases;

    @BeforeEach
    void start() {
        cluster = new ImageCluster(folder, "none");
        server = cluster.one("none");
        aliases = new ImageAliasesService(cluster.database, TestDatabase.silence());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noticesWhatChangesBetweenTwoQuestions(int moment) {
        server.importImage("hello", ImageRequest.plain());
        var slow = new SlowReadsDatabase(cluster.database, moment, () -> set(server.images, "b"));
        var service =
                new ImagesService(
                        slow,
                        server.files,
                        server.copies,
                        server.operations,
                        TestDatabase.silence(),
                        cluster.clock);
        set(service, "c");
        slow.change();
        assertThat(server.images.get("default", FINGERPRINT).properties()).containsKeys("b", "c");
    }

    private static void set(ImagesService service, String key) {
        service.update(
                "default",
                FINGERPRINT,
                now -> {
                    var properties = new TreeMap<>(now.properties());
                    properties.put(key, "1");
                    return new ImageUpdate(
                            now.autoUpdate(),
                            properties,
                            now.isPublic(),
                            now.expiresAt(),
                            now.profiles());
                });
    }

    @Test
    void makesAnImageOfAFile() {
        var wish =
                new ImageRequest(
                        "",
                        "hello.txt",
                        true,
                        false,
                        Map.of("release", "1"),
                        List.of(new Image.Alias("hi", "")),
                        Image.NEVER,
                        List.of("default", "default"));

        var operation = server.importImage("hello", wish);

        assertThat(operation.err()).isEmpty();
        assertThat(operation.text("fingerprint")).isEqualTo(FINGERPRINT);
        assertThat(operation.text("size")).isEqualTo("5");
        var image = server.aliased("hi");
        assertThat(image).isEqualTo(server.images.get("default", FINGERPRINT.substring(0, 6)));
        assertThat(image.filename()).isEqualTo("hello.txt");
        assertThat(image.isPublic()).isTrue();
        assertThat(image.properties()).isEqualTo(Map.of("os", "text", "release", "1"));
        assertThat(image.profiles()).containsExactly("default");
        assertThat(image.aliases()).containsExactly(new Image.Alias("hi", ""));
        assertThat(image.uploadedAt()).isEqualTo(Clock.BEGIN);
        assertThat(image.lastUsedAt()).isEqualTo(Image.NEVER);
        assertThat(server.files.names()).containsExactly(FINGERPRINT);
    }

    @Test
    void leavesNothingOfWhatIsRefused() {
        server.importImage("other", wish("taken"));
        var other = server.files.names();
        assertFails(
                "The image is damaged: it says so",
                server.importImage("broken", ImageRequest.plain()));
        assertFails(
                "fingerprints don't match, got %s expected ffff".formatted(FINGERPRINT),
                server.importImage(
                        "hello",
                        new ImageRequest(
                                "ffff",
                                "",
                                false,
                                false,
                                Map.of(),
                                List.of(),
                                Image.NEVER,
                                List.of("default"))));
        assertFails("Alias \"taken\" already exists", server.importImage("hello", wish("taken")));
        assertFails(
                "Profile not found",
                server.importImage(
                        "hello",
                        new ImageRequest(
                                "",
                                "",
                                false,
                                false,
                                Map.of(),
                                List.of(),
                                Image.NEVER,
                                List.of("nope"))));
        assertThat(server.files.names()).isEqualTo(other);
        assertThat(server.images.list("default")).hasSize(1);
    }

    /// It would go with the member.
    @Test
    void imagesAreNotImportedOnAMemberThatIsBeingRemoved() {
        cluster.database.write(
                Batch.builder()
                        .run("UPDATE nodes SET state = 2, state_before_removal = 0")
                        .build());
        assertFails(
                "Cluster member is being removed",
                server.importImage("hello", ImageRequest.plain()));
        assertThat(server.files.names()).isEmpty();
    }

    @Test
    void refusesTheSameImageTwiceAndKeepsTheFirst() {
        server.importImage("hello", ImageRequest.plain());
        assertFails(
                "Image with same fingerprint already exists",
                server.importImage("hello", ImageRequest.plain()));
        assertThat(server.files.names()).containsExactly(FINGERPRINT);
    }

    @Test
    void changesWhatCanBeChanged() {
        server.importImage("hello", ImageRequest.plain());
        var expiry = Clock.BEGIN.plusSeconds(60);
        server.images.update(
                "default",
                FINGERPRINT,
                present -> new ImageUpdate(false, Map.of("a", "b"), true, expiry, List.of()));
        var image = server.images.get("default", FINGERPRINT);
        assertThat(image.writable())
                .isEqualTo(new ImageUpdate(false, Map.of("a", "b"), true, expiry, List.of()));
        assertRefused(
                404,
                "Profile not found",
                () ->
                        server.images.update(
                                "default",
                                FINGERPRINT,
                                present ->
                                        new ImageUpdate(
                                                false,
                                                Map.of(),
                                                false,
                                                Image.NEVER,
                                                List.of("nope"))));
    }

    @Test
    void deletesFilesAndNames() {
        server.importImage("hello", wish("hi"));
        server.end(server.images.delete("default", FINGERPRINT.substring(0, 8)));
        assertThat(server.images.list("default")).isEmpty();
        assertThat(aliases.list("default")).isEmpty();
        assertThat(server.files.names()).isEmpty();
        assertRefused(404, "Image not found", () -> server.images.delete("default", FINGERPRINT));
        assertRefused(404, "Image \"ffff\" not found", () -> server.images.get("default", "ffff"));
    }

    @Test
    void sharesFilesBetweenProjectsAndNothingElse() {
        var projects =
                new ProjectsService(
                        cluster.database, List.of(new ProjectImages()), TestDatabase.silence());
        projects.create(new NewProject("own", "", Map.of("features.profiles", "false")));
        projects.create(
                new NewProject(
                        "guest",
                        "",
                        Map.of("features.images", "false", "features.profiles", "false")));
        server.importImage("hello", ImageRequest.plain());
        assertThat(server.images.list("own")).isEmpty();
        assertThat(server.images.list("guest"))
                .singleElement()
                .satisfies(image -> assertThat(image.project()).isEqualTo("default"));

        assertThat(server.importImage("own", "hello", wish("hi")).err()).isEmpty();
        assertThat(aliases.list("default")).isEmpty();
        assertThat(projects.get("own").usedBy())
                .containsExactly("/1.0/images/" + FINGERPRINT + "?project=own");
        server.end(server.images.delete("default", FINGERPRINT));

        assertThat(server.images.listAll())
                .singleElement()
                .satisfies(image -> assertThat(image.project()).isEqualTo("own"));
        assertThat(server.files.names()).containsExactly(FINGERPRINT);
        server.end(server.images.delete("own", FINGERPRINT));
        assertThat(server.files.names()).isEmpty();
    }

    @Test
    void notesWhenAnImageWasUsed() throws Exception {
        server.importImage("hello", ImageRequest.plain());
        var place = Files.createDirectory(folder.resolve("c1"));
        server.images.unpack(FINGERPRINT, place);
        assertThat(place.resolve("rootfs")).hasContent("hello");
        assertThat(server.images.get("default", FINGERPRINT).lastUsedAt()).isEqualTo(Clock.BEGIN);
    }

    @Test
    void namesImages() {
        server.importImage("hello", ImageRequest.plain());
        var other = server.importImage("other", ImageRequest.plain()).text("fingerprint");
        aliases.create("default", new ImageAlias("a/b", "d", FINGERPRINT.substring(0, 9), ""));
        assertThat(aliases.get("default", "a/b"))
                .isEqualTo(new ImageAlias("a/b", "d", FINGERPRINT, "container"));
        assertRefused(
                409,
                "Alias \"a/b\" already exists",
                () -> aliases.create("default", new ImageAlias("a/b", "", FINGERPRINT, "")));
        assertRefused(
                404,
                "Image not found",
                () -> aliases.create("default", new ImageAlias("c", "", "ffff", "")));
        aliases.update("default", "a/b", present -> new ImageAliasUpdate("e", other));
        aliases.rename("default", "a/b", "c");
        assertThat(aliases.list("default"))
                .containsExactly(new ImageAlias("c", "e", other, "container"));
        aliases.delete("default", "c");
        assertRefused(404, "Image alias not found", () -> aliases.get("default", "c"));
        assertRefused(404, "Image alias not found", () -> aliases.delete("default", "c"));
    }

    @Test
    void opensAnImageOnceToWhomTheSecretIsTold() {
        server.importImage("hello", ImageRequest.plain());
        var image = server.images.get("default", FINGERPRINT);
        var tokens =
                new TokenOperations(
                        ThisMember.standalone(),
                        TestDatabase.silence(),
                        cluster.clock,
                        UUID::randomUUID);
        var secrets = new ImageSecrets(cluster.database, tokens, new SecureRandom());
        var secret = secrets.issue(image).text("secret");
        assertThat(secrets.opens(image, secret)).isTrue();
        assertThat(secrets.opens(image, "")).isFalse();
        assertThat(secrets.use(image, secret + "x")).isFalse();
        assertThat(secrets.use(image, secret)).isTrue();
        assertThat(secrets.use(image, secret)).isFalse();
        assertThat(secrets.opens(image, secret)).isFalse();
    }

    @Test
    void leavesNoUploadWhenTheImportCannotStart() {
        ImageImportService.Source unused =
                (_, _) -> {
                    throw new AssertionError("The operation has started");
                };

        assertRefused(
                404, "Project not found", () -> server.intake.begin("gone", "Publishing", unused));
        assertRefused(
                404,
                "Project not found",
                () -> server.intake.beginDownload("gone", unused, _ -> {}));

        assertThat(server.files.names()).isEmpty();
    }

    private static ImageRequest wish(String alias) {
        return new ImageRequest(
                "",
                "",
                false,
                false,
                Map.of(),
                List.of(new Image.Alias(alias, "")),
                Image.NEVER,
                List.of());
    }

    private static void assertFails(String text, Operation operation) {
        assertThat(operation.err()).isEqualTo(text);
        assertThat(operation.status()).isEqualTo("Failure");
    }
}
