package dev.pileus.domain.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Image;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.domain.Refusals;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.BooleanNode;

/// Images with `auto_update` follow what their server calls by the same name.
class ImageUpdatesTest {
    private static final String SERVER = "https://images.example.org";

    @TempDir Path folder;
    private ImageCluster cluster;
    private ImageCluster.One server;
    private RemoteImages remote;
    private ImageUpdates updates;
    private String offered = "first";
    private Runnable meanwhile = () -> {};

    @BeforeEach
    void start() {
        cluster = new ImageCluster(folder, "none");
        server = cluster.one("none");
        var settings = new ConfigValues(cluster.database);
        remote =
                new RemoteImages(
                        this::find,
                        cluster.database,
                        server.images,
                        server.intake,
                        settings,
                        Architecture.X86_64);
        updates =
                new ImageUpdates(
                        cluster.database,
                        remote,
                        server.images,
                        server.operations,
                        settings,
                        cluster.clock);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private RemoteImages.Offer find(NewImage.Source source, List<String> architectures) {
        if (source.alias().equals("broken")) {
            throw new IllegalStateException("An answer that nobody expects");
        }
        var text = offered;
        return new RemoteImages.Offer() {
            @Override
            public String fingerprint() {
                return FolderOfImages.fingerprint(text);
            }

            @Override
            public boolean isFoundByAlias() {
                return !fingerprint().equals(source.alias());
            }

            @Override
            public Map<String, String> properties() {
                return Map.of();
            }

            @Override
            public ImageUpload fetch(ImageUpload upload, Progress progress) {
                meanwhile.run();
                return server.files.parcel(text);
            }
        };
    }

    private Operation copy(String name) {
        var wanted =
                new NewImage(
                        "",
                        true,
                        true,
                        Map.of(),
                        Image.NEVER,
                        List.of("default"),
                        List.of(new Image.Alias("mine", "our own")),
                        "",
                        NewImage.Source.published(SERVER, "simplestreams", "", name));
        return server.end(remote.copy("default", wanted));
    }

    private List<String> fingerprints() {
        return server.images.list("default").stream().map(Image::fingerprint).toList();
    }

    @Test
    void replacesAnImageByTheNewerOne() {
        copy("debian/12");
        offered = "second";
        updates.updateAll();
        assertThat(fingerprints()).containsExactly(FolderOfImages.fingerprint("first"));

        cluster.clock.turn(Duration.ofHours(6));
        updates.updateAll();
        var newer = FolderOfImages.fingerprint("second");
        await().until(() -> fingerprints().equals(List.of(newer)));
        var image = server.aliased("mine");
        assertThat(image.fingerprint()).isEqualTo(newer);
        assertThat(image.aliases()).containsExactly(new Image.Alias("mine", "our own"));
        assertThat(image.isPublic()).isTrue();

        offered = "third";
        cluster.configure("images.auto_update_interval", "0");
        cluster.clock.turn(Duration.ofDays(30));
        updates.updateAll();
        cluster.configure("images.auto_update_interval", "1");
        updates.updateAll();
        var newest = FolderOfImages.fingerprint("third");
        await().until(() -> fingerprints().equals(List.of(newest)));
    }

    /// What somebody changes while the newer image arrives holds for that one.
    @Test
    void undoesNoChanges() {
        copy("debian/12");
        var first = FolderOfImages.fingerprint("first");
        offered = "second";
        meanwhile =
                () ->
                        server.images.update(
                                "default",
                                first,
                                now ->
                                        new ImageUpdate(
                                                false,
                                                Map.of("team", "a"),
                                                false,
                                                Image.NEVER,
                                                List.of()));
        var refreshed = server.end(updates.refresh("default", first));
        assertThat(refreshed.metadata()).containsEntry("refreshed", BooleanNode.TRUE);
        var image = server.aliased("mine");
        assertThat(image.fingerprint()).isEqualTo(FolderOfImages.fingerprint("second"));
        assertThat(image.properties()).containsEntry("team", "a");
        assertThat(image.isPublic() || image.autoUpdate() || image.cached()).isFalse();
        assertThat(image.profiles()).isEmpty();

        meanwhile = () -> {};
        var again = server.end(updates.refresh("default", image.fingerprint()));
        assertThat(again.metadata()).containsEntry("refreshed", BooleanNode.FALSE);

        // also one that an instance has brought before
        offered = "third";
        server.end(
                server.intake.begin(
                        "default",
                        "Downloading image",
                        (upload, progress) ->
                                new ImageImportService.Delivery(
                                        server.files.parcel("third"), ImageRequest.plain(), true)));
        server.end(updates.refresh("default", image.fingerprint()));
        var third = server.aliased("mine").fingerprint();
        assertThat(third).isEqualTo(FolderOfImages.fingerprint("third"));
        assertThat(server.end(updates.refresh("default", third)).err()).isEmpty();
    }

    @Test
    void oneBrokenServerKeepsNobodyFromNewerImages() {
        copy("debian/12");
        cluster.database.write(
                Batch.builder()
                        .one(
                                """
                                INSERT INTO images (project_id, fingerprint, filename, size, architecture,
                                    creation_date, upload_date, auto_update)
                                VALUES (1, 'aa', 'aa', 1, 'x86_64', '2026-01-01T00:00:00Z',
                                    '2026-01-01T00:00:00Z', 1)\
                                """)
                        .run(
                                """
                                INSERT INTO images_source (image_id, server, protocol, certificate, alias)
                                SELECT id, 'https://b', '', '', 'broken' FROM images WHERE filename = 'aa'\
                                """)
                        .build());
        offered = "second";
        cluster.clock.turn(Duration.ofHours(6));
        updates.updateAll();
        await().until(() -> fingerprints().contains(FolderOfImages.fingerprint("second")));
    }

    @Test
    void asksOnlyServersThatTheProjectMayUse() {
        cluster.database.write(
                Batch.builder()
                        .one(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'restricted', 'true')")
                        .one(
                                """
                                INSERT INTO projects_config (project_id, key, value)
                                VALUES (1, 'restricted.images.servers', 'other.example.org')\
                                """)
                        .build());
        assertThat(copy("debian/12").err())
                .isEqualTo(
                        "Project \"default\" does not allow the image server \"images.example.org\"");
    }

    @Test
    void refusesToFollowWhatHasNoName() {
        var fingerprint = FolderOfImages.fingerprint("first");
        assertThat(copy(fingerprint).err()).contains("copied by an alias");
        server.importImage("own", ImageRequest.plain());
        Refusals.assertRefused(
                400,
                "Only public images that were copied by an alias can be updated automatically",
                () ->
                        server.images.update(
                                "default",
                                FolderOfImages.fingerprint("own"),
                                now ->
                                        new ImageUpdate(
                                                true,
                                                now.properties(),
                                                now.isPublic(),
                                                now.expiresAt(),
                                                now.profiles())));
    }
}
