package dev.pileus.domain.images;

import static dev.pileus.domain.Refusals.assertRefused;
import static dev.pileus.domain.images.FolderOfImages.fingerprint;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ApiException;
import dev.pileus.api.Image;
import dev.pileus.api.NewImage;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.ImageFiles.ImageUpload;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.operations.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Remote images that instances are created from.
class ImageCacheTest {
    private static final String SERVER = "https://images.example.org";
    private static final String FIRST = fingerprint("first");
    private static final String SECOND = fingerprint("second");
    private static final List<String> X86 = List.of("x86_64", "i686");

    @TempDir Path folder;
    private ImageCluster cluster;
    private ImageCluster.One server;
    private ConfigValues settings;
    private RemoteImages remote;
    private ImageCache cache;
    private final List<List<String>> lookups = new CopyOnWriteArrayList<>();
    private final AtomicInteger downloads = new AtomicInteger();
    private volatile String offered = "first";
    private volatile int status = 200;
    private volatile Runnable whileDownloading = () -> {};

    @BeforeEach
    void start() {
        cluster = new ImageCluster(folder, "none");
        server = cluster.one("none");
        settings = new ConfigValues(cluster.database);
        remote =
                new RemoteImages(
                        this::find,
                        cluster.database,
                        server.images,
                        server.intake,
                        settings,
                        Architecture.X86_64);
        cache = new ImageCache(cluster.database, remote, server.images, settings, cluster.clock);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void launchesACurrentImageWithoutAskingItsServer() throws InterruptedException {
        assertThat(launch("debian")).isEqualTo(FIRST);
        offered = "second";
        assertThat(launch("debian")).isEqualTo(FIRST);
        assertThat(launch(FIRST)).isEqualTo(FIRST);

        assertThat(lookups).hasSize(1);
        var image = server.images.get("default", FIRST);
        assertThat(image.cached() && image.autoUpdate()).isTrue();
        assertThat(image.properties())
                .containsEntry("os", "text")
                .containsEntry("requirements.first", "true");
    }

    @Test
    void asksTheServerWhenUpdatesHaveNotRun() throws InterruptedException {
        launch("debian");
        offered = "second";
        cluster.clock.turn(Duration.ofHours(13));
        assertThat(launch("debian")).isEqualTo(SECOND);

        status = 500;
        cluster.clock.turn(Duration.ofHours(13));
        assertThat(launch("debian")).isEqualTo(SECOND);
    }

    @Test
    void usesEveryKnownNameWhileTheServerIsAway() throws InterruptedException {
        cluster.configure("images.auto_update_cached", "false");
        launch("debian");
        launch("bookworm");
        assertThat(downloads).hasValue(1);
        assertThat(server.images.get("default", FIRST).autoUpdate()).isFalse();

        status = 500;
        assertThat(launch("debian")).isEqualTo(FIRST);
        assertThat(launch("bookworm")).isEqualTo(FIRST);
        assertThatThrownBy(() -> launch("alpine")).hasMessage("No image (500)");
        assertThatThrownBy(() -> launch(source("", "debian"), List.of("aarch64")))
                .hasMessage("No image (500)");
        assertThatThrownBy(() -> launch(source("another certificate", "debian"), X86))
                .hasMessage("No image (500)");

        status = 404;
        assertThatThrownBy(() -> launch("debian")).hasMessage("No image (404)");
    }

    @Test
    void usesACopiedImageWhileTheServerIsAway() throws InterruptedException {
        assertThat(server.end(remote.copy("default", copy(source("", "debian")))).err()).isEmpty();
        status = 500;
        assertThat(launch("debian")).isEqualTo(FIRST);
    }

    @Test
    void looksForABetterArchitectureThanTheCachedOne() throws InterruptedException {
        launch("debian");
        launch(source("", "debian"), List.of("aarch64", "x86_64"));
        assertThat(lookups).containsExactly(X86, List.of("aarch64", "x86_64"));
    }

    @Test
    void refusesACachedImageOfAServerThatTheProjectMayNoLongerUse() throws InterruptedException {
        launch("debian");
        configureProject("restricted", "true");
        configureProject("restricted.images.servers", "other.example.org");
        assertThatThrownBy(() -> launch("debian")).hasMessageContaining("does not allow");
    }

    @Test
    void neverUpdatesASharedImageFromTheServerOfARestrictedClient() throws InterruptedException {
        cluster.database.write(
                Batch.builder().one("INSERT INTO projects (id, name) VALUES (2, 'web')").build());
        var guest = new Caller("guest", "tls", "", new Caller.Trust.Restricted(Set.of("web")));

        guest.call(() -> cache.provide("web", source("", "debian"), X86, Progress.NONE));

        assertThat(server.images.get("default", FIRST).autoUpdate()).isFalse();
        assertThatThrownBy(() -> restartedUpdates().refresh("default", FIRST))
                .hasMessageContaining("copied by an alias");
    }

    @Test
    void prefersTheKeysOfTheProject() throws InterruptedException {
        cluster.configure("images.default_architecture", "riscv64");
        configureProject("images.default_architecture", "arm64");
        configureProject("images.auto_update_cached", "false");
        configureProject("images.compression_algorithm", "xz -1");
        configureProject("images.auto_update_interval", "2");
        configureProject("images.remote_cache_expiry", "3");

        launch(source("", "debian"), List.of());

        assertThat(lookups).containsExactly(List.of("aarch64"));
        assertThat(server.images.get("default", FIRST).autoUpdate()).isFalse();
        var own = ImageSettings.of(cluster.database, settings, "default");
        assertThat(own.compression()).isEqualTo("xz -1");
        assertThat(own.updateInterval()).hasHours(2);
        assertThat(own.cacheExpiry()).hasDays(3);
    }

    @Test
    void updatesACachedImageWithoutKeepingItFromExpiring() throws InterruptedException {
        launch("debian");
        offered = "second";
        cluster.clock.turn(Duration.ofDays(9));
        restartedUpdates().updateAll();
        await().until(() -> fingerprints().equals(List.of(SECOND)));

        var image = server.images.get("default", SECOND);
        assertThat(image.cached() && image.autoUpdate()).isTrue();
        assertThat(image.properties()).containsOnlyKeys("os", "requirements.second");
        assertThat(launch("debian")).isEqualTo(SECOND);
        assertThat(lookups).hasSize(2);

        cluster.clock.turn(Duration.ofDays(2));
        cache.deleteUnused();
        await().until(() -> fingerprints().isEmpty());
    }

    @Test
    void keepsAnImageThatIsImportedDuringItsUpdate() throws InterruptedException {
        launch("debian");
        offered = "second";
        whileDownloading = () -> server.importImage("first", ImageRequest.plain());

        var refresh = server.end(restartedUpdates().refresh("default", FIRST));

        assertThat(fingerprints()).contains(FIRST);
        assertThat(refresh.err()).contains("imported again");
    }

    @Test
    void remembersTheLastCheckOverARestart() throws InterruptedException {
        launch("debian");
        cluster.clock.turn(Duration.ofHours(4));
        server.end(restartedUpdates().refresh("default", FIRST));
        cluster.clock.turn(Duration.ofHours(4));
        restartedUpdates().updateAll();
        assertThat(descriptions()).doesNotContain("Updating images");

        cluster.clock.turn(Duration.ofHours(2));
        restartedUpdates().updateAll();
        await().until(() -> lookups.size() == 3);
    }

    @Test
    void deletesWhatWasUnusedForLong() throws InterruptedException {
        server.importImage("kept", ImageRequest.plain());
        launch("debian");
        cluster.clock.turn(Duration.ofDays(9));
        cache.deleteUnused();
        assertThat(descriptions()).doesNotContain("Deleting image");

        cluster.clock.turn(Duration.ofDays(2));
        cluster.configure("images.remote_cache_expiry", "0");
        cache.deleteUnused();
        cluster.configure("images.remote_cache_expiry", Long.toString(Long.MAX_VALUE));
        cache.deleteUnused();
        assertThat(descriptions()).doesNotContain("Deleting image");

        cluster.configure("images.remote_cache_expiry", "10");
        cache.deleteUnused();
        await().until(() -> fingerprints().equals(List.of(fingerprint("kept"))));
    }

    @Test
    void refusesToCopyAVirtualMachine() {
        var source =
                NewImage.Source.published(SERVER, "simplestreams", "", "debian", "virtual-machine");
        assertRefused(
                400,
                "Images of type \"virtual-machine\" are not supported by this server",
                () -> remote.copy("default", copy(source)));
    }

    private ImageUpdates restartedUpdates() {
        return new ImageUpdates(
                cluster.database,
                remote,
                server.images,
                server.operations,
                settings,
                cluster.clock);
    }

    private static NewImage copy(NewImage.Source source) {
        return new NewImage(
                "", false, false, Map.of(), Image.NEVER, List.of(), List.of(), "", source);
    }

    private static NewImage.Source source(String certificate, String name) {
        return NewImage.Source.published(SERVER, "simplestreams", certificate, name);
    }

    private String launch(String name) throws InterruptedException {
        return launch(source("", name), X86);
    }

    private String launch(NewImage.Source source, List<String> architectures)
            throws InterruptedException {
        return cache.provide("default", source, architectures, Progress.NONE);
    }

    private void configureProject(String key, String value) {
        cluster.database.write(
                Batch.builder()
                        .one(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, ?, ?)",
                                key,
                                value)
                        .build());
    }

    private List<String> fingerprints() {
        return server.images.list("default").stream().map(Image::fingerprint).toList();
    }

    private List<String> descriptions() {
        return server.operations.list("default").stream().map(Operation::description).toList();
    }

    private RemoteImages.Offer find(NewImage.Source source, List<String> architectures) {
        lookups.add(architectures);
        if (status != 200) {
            throw new ApiException(status, "No image");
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
                return Map.of("requirements." + text, "true");
            }

            @Override
            public ImageUpload fetch(ImageUpload upload, Progress progress) {
                downloads.incrementAndGet();
                whileDownloading.run();
                return server.files.parcel(text);
            }
        };
    }
}
