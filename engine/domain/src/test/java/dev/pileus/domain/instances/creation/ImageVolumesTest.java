package dev.pileus.domain.instances.creation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.TestServer;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PlainFolders;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Kind;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageVolumesTest {
    /// The size below which the pool cannot shrink a clone.
    private static final long SMALLEST = 1000;

    private static final String IMAGE =
            """
            INSERT INTO images (project_id, fingerprint, filename, size, architecture, creation_date, upload_date)
            VALUES (1, 'abc', '', 1, 'x86_64', '', '')
            """;

    @TempDir Path folder;

    private final AtomicInteger unpacked = new AtomicInteger();
    private TestServer server;
    private VolumeDriver pool;
    private LocalPools pools;
    private ImageVolumes images;

    @BeforeEach
    void start() {
        server = TestServer.first(folder, "m1", "m2");
        var features =
                Set.of(
                        PoolFeature.INSTANCES,
                        PoolFeature.COPY_ON_WRITE,
                        PoolFeature.SHARED,
                        PoolFeature.QUOTAS);
        pool =
                new PlainVolumes(folder.resolve("shared"), new PlainFolders(), features) {
                    @Override
                    public void resize(VolumeName volume, long bytes) {
                        if (bytes > 0
                                && bytes < SMALLEST
                                && !new PlainFolders().list(path(volume)).isEmpty()) {
                            throw new ApiException(400, "Cannot shrink");
                        }
                        super.resize(volume, bytes);
                    }
                };
        pools = _ -> pool;
        images = new ImageVolumes(server.database, server.here, pools, server.work);
        write(IMAGE);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void unpacksOnceForConcurrentLaunches() throws Exception {
        try (var threads = Executors.newFixedThreadPool(8)) {
            var launches =
                    IntStream.rangeClosed(1, 8)
                            .<Callable<Boolean>>mapToObj(row -> () -> create(row, 0))
                            .toList();
            for (var launch : threads.invokeAll(launches)) {
                launch.get();
            }
        }

        assertThat(unpacked).hasValue(1);
        assertThat(pool.list(Kind.IMAGE)).containsOnlyKeys("abc");
        assertThat(IntStream.rangeClosed(1, 8))
                .allMatch(row -> new PlainFolders().exists(target(row).path().resolve("rootfs")));
    }

    @Test
    void recordsTheUseOfAnImageThatIsOnlyCloned(@TempDir Path other) {
        var database = TestDatabase.standalone(other);
        try (var cloning = new TestServer(other, database, ThisMember.standalone(), pools)) {
            database.write(Batch.builder().run(IMAGE).build());
            cloning.create("unpacked", Map.of());
            assertThat(usedImages(cloning)).isEmpty();

            cloning.create("cloned", Map.of());

            assertThat(usedImages(cloning)).containsExactly("abc");
        }
    }

    private static List<String> usedImages(TestServer member) {
        return member.database.read(reader ->
                reader.select("SELECT fingerprint FROM images WHERE last_use_date IS NOT NULL")
                        .list(row -> row.text("fingerprint")));
    }

    @Test
    void aFailedUnpackingLeavesNoImageToClone() throws InterruptedException {
        assertThatThrownBy(() ->
                        images.create(
                                target(1),
                                "abc",
                                VolumeSettings.DEFAULT,
                                volume -> {
                                    unpack(volume);
                                    throw new ApiException(500, "tar failed");
                                }))
                .hasMessageContaining("tar failed");

        assertThat(pool.list(Kind.IMAGE)).isEmpty();
        assertThat(create(2, 0)).isFalse();
        assertThat(create(3, 0)).isTrue();
    }

    @Test
    void keepsTheImageOfAFasterMember() throws InterruptedException {
        var other =
                new ImageVolumes(
                        server.database, TestDatabase.member(2, "m2"), pools, new KeyedLocks());

        images.create(
                target(1),
                "abc",
                VolumeSettings.DEFAULT,
                volume -> {
                    new PlainFolders().make(volume.mount().resolve("slower"));
                    other.create(target(2), "abc", VolumeSettings.DEFAULT, this::unpack);
                });

        assertThat(pool.list(Kind.IMAGE)).containsOnlyKeys("abc");
        assertThat(target(1).path().resolve("rootfs")).exists();
        assertThat(target(1).path().resolve("slower")).doesNotExist();
    }

    @Test
    void limitsACloneOrUnpacksIntoAVolumeThatNoCloneCanShrinkTo() throws InterruptedException {
        create(1, SMALLEST);
        assertThat(unpacked).hasValue(1);
        create(2, SMALLEST - 1);

        assertThat(unpacked).hasValue(2);
        assertThat(target(1).usage(VolumeDriver.CURRENT).total()).isEqualTo(SMALLEST);
        assertThat(target(2).usage(VolumeDriver.CURRENT).total()).isEqualTo(SMALLEST - 1);
        assertThat(target(2).path().resolve("rootfs")).exists();
    }

    @Test
    void deletesTheVolumeWithItsImage() throws InterruptedException {
        create(1, 0);
        images.prune();
        assertThat(pool.list(Kind.IMAGE)).containsOnlyKeys("abc");

        write("DELETE FROM images");
        images.follow();

        assertThat(pool.list(Kind.IMAGE)).isEmpty();
        assertThat(target(1).path().resolve("rootfs")).exists();
    }

    @Test
    void deletesInterruptedUnpackingsButNotThoseOfOtherMembers() throws InterruptedException {
        var own = place("own");
        var foreign = place("foreign");
        write("UPDATE instances SET node_id = 2 WHERE id = " + foreign);
        for (var row : new long[] {own, foreign, 999}) {
            pool.create(
                    new VolumeName(Kind.IMAGE, Purpose.INCOMING.of(row)), VolumeSettings.DEFAULT);
        }

        images.prune();

        assertThat(pool.list(Kind.IMAGE)).containsOnlyKeys(Purpose.INCOMING.of(foreign));
    }

    private long place(String name) {
        return server.creation
                .place("default", TestServer.wanted(name, Map.of()), "m1")
                .instance()
                .id();
    }

    private boolean create(long row, long size) throws InterruptedException {
        return images.create(target(row), "abc", new VolumeSettings(size, ""), this::unpack);
    }

    private void unpack(PoolVolume volume) {
        unpacked.incrementAndGet();
        new PlainFolders().make(volume.mount().resolve("rootfs"));
    }

    private PoolVolume target(long row) {
        return pools.volume("local", VolumeName.container(Purpose.INCOMING.of(row)));
    }

    private void write(String statement) {
        server.database.write(Batch.builder().run(statement).build());
    }
}
