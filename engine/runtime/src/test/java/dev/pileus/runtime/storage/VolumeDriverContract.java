package dev.pileus.runtime.storage;

import static dev.pileus.domain.storage.VolumeDriver.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.UnknownData;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import java.io.ByteArrayInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What the domain relies on in every [VolumeDriver]. A driver's test extends this class, and may
/// share one pool among its methods: each leaves it empty.
public abstract class VolumeDriverContract {
    protected static final long MIB = 1 << 20;
    protected static final VolumeSettings SMALL = new VolumeSettings(128 * MIB, "");

    /// Returns the volumes of an active, empty pool with room for 1 GiB.
    protected abstract VolumeDriver driver();

    protected final VolumeName volume(String name) {
        return new VolumeName(
                driver().features().contains(PoolFeature.INSTANCES)
                        ? VolumeName.Kind.CONTAINER
                        : VolumeName.Kind.CUSTOM,
                name);
    }

    @AfterEach
    final void deleteAllVolumes() {
        for (var kind : VolumeName.Kind.values()) {
            driver().list(kind)
                    .keySet()
                    .forEach(name -> driver().delete(new VolumeName(kind, name)));
            assertThat(driver().list(kind)).isEmpty();
        }
        driver().tidy();
    }

    @Test
    void keepsFilesAcrossMountsAndForgetsThemOnDeletion() throws IOException {
        var volume = filled("a", "one");
        driver().unmount(volume);
        driver().unmount(volume);

        assertThat(driver().mount(volume))
                .isEqualTo(driver().mount(volume))
                .isEqualTo(driver().path(volume));
        assertThat(driver().isMounted(volume)).isTrue();
        assertThat(read(volume)).isEqualTo("one");

        driver().delete(volume);
        driver().delete(volume);
        assertThat(driver().exists(volume)).isFalse();
        assertThat(driver().snapshots(volume)).isEmpty();
        driver().create(volume, settings());
        assertThat(driver().mount(volume).resolve("f")).doesNotExist();
    }

    @Test
    void anUnknownVolumeSurvivesACreationACopyAndAMoveOfItsName() throws Exception {
        var unknown = new PoolVolume("p", driver(), filled("a", "precious"));
        unknown.snapshot("s");
        var other = new PoolVolume("p", driver(), filled(Purpose.MOVING.of(7), "other"));
        other.snapshot("s");

        List<ThrowingCallable> attempts =
                List.of(
                        () -> unknown.create(settings()),
                        () -> unknown.createFrom(other, CURRENT, settings()),
                        () -> unknown.createCopyOf(other, List.of("s"), settings()),
                        () -> other.moveTo(unknown));
        for (var attempt : attempts) {
            assertThatThrownBy(attempt)
                    .hasMessageContaining("already holds " + unknown.location(CURRENT));
        }
        assertThat(read(unknown.name())).isEqualTo("precious");

        UnknownData.keep(unknown);
        other.moveTo(unknown);
        assertThat(read(volume("a"))).isEqualTo("other");
        unknown.discard(7);

        assertThat(driver().list(unknown.name().kind())).containsOnlyKeys(".kept.1.a");
        assertThat(read(volume(".kept.1.a"))).isEqualTo("precious");
        assertThat(read(volume(".kept.1.a"), "s")).isEqualTo("precious");
    }

    @Test
    void anUnknownSnapshotSurvivesTheDeletionOfItsVolume() throws Exception {
        var volume = new PoolVolume("p", driver(), filled("a", "listed"));
        volume.snapshot("before");
        write(volume.name(), "precious");
        volume.snapshot("unknown");
        write(volume.name(), "current");
        volume.snapshot("after");
        volume.snapshot(Purpose.SNAPSHOT.of(7));

        UnknownData.discardKnown(volume, "a", 7, List.of("before", "after")::contains);

        assertThat(driver().list(volume.name().kind()))
                .isEqualTo(Map.of(".kept.1.a", List.of("unknown")));
        assertThat(read(volume(".kept.1.a"), "unknown")).isEqualTo("precious");
        assertThat(driver().mount(volume(".kept.1.a")))
                .isDirectoryNotContaining(Files::isRegularFile);
    }

    @Test
    void listsUnusualNamesByKind() throws Exception {
        var volume = VolumeName.custom("my-project", "a@b%c:é_-" + "x".repeat(40));
        driver().create(volume, settings());
        driver().snapshot(volume, "2026-01-01T10:00+01@é");

        assertThat(driver().list(VolumeName.Kind.CUSTOM))
                .isEqualTo(Map.of(volume.name(), List.of("2026-01-01T10:00+01@é")));
        assertThat(driver().list(VolumeName.Kind.CONTAINER)).isEmpty();
    }

    @Test
    void snapshotsKeepTheirFilesThroughRenames() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        write(volume, "two");
        driver().snapshot(volume, "t");
        write(volume, "three");
        driver().snapshot(volume, "t");

        driver().renameSnapshot(volume, "s", Purpose.MOVING.of(3));
        driver().rename(volume, volume(Purpose.MOVING.of(7)));
        assertThat(driver().list(volume.kind())).containsOnlyKeys(Purpose.MOVING.of(7));
        driver().rename(volume(Purpose.MOVING.of(7)), volume("b"));
        driver().renameSnapshot(volume("b"), Purpose.MOVING.of(3), "u");

        assertThat(driver().snapshots(volume("b"))).containsExactlyInAnyOrder("t", "u");
        assertThat(read(volume("b"), "u")).isEqualTo("one");
        assertThat(read(volume("b"), "t")).isEqualTo("three");
        driver().deleteSnapshot(volume("b"), "u");
        driver().deleteSnapshot(volume("b"), "u");
        assertThat(driver().snapshots(volume("b"))).containsExactly("t");
    }

    @Test
    void clonesOutliveTheirOrigin() throws Exception {
        var origin = filled("a", "one");
        driver().snapshot(origin, "s");
        write(origin, "two");
        driver().clone(origin, "s", volume("b"));
        driver().clone(origin, CURRENT, volume("c"));
        write(origin, "three");
        assertThat(driver().snapshots(origin)).containsExactly("s");

        driver().deleteSnapshot(origin, "s");
        assertThat(driver().snapshots(origin)).isEmpty();
        driver().delete(origin);

        assertThat(driver().list(origin.kind())).isEqualTo(Map.of("b", List.of(), "c", List.of()));
        assertThat(read(volume("b"))).isEqualTo("one");
        assertThat(read(volume("c"))).isEqualTo("two");
    }

    @Test
    void restoringAnOldSnapshotKeepsTheNewerOnes() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "old");
        write(volume, "two");
        Files.writeString(driver().mount(volume).resolve("later"), "added");
        driver().snapshot(volume, "new");

        driver().clone(volume, "old", volume(Purpose.INCOMING.of(7)));
        driver().rename(volume(Purpose.INCOMING.of(7)), volume(Purpose.RESTORED.of(7)));
        driver().replace(volume, volume(Purpose.RESTORED.of(7)));

        assertThat(read(volume)).isEqualTo("one");
        assertThat(driver().mount(volume).resolve("later")).doesNotExist();
        assertThat(read(volume, "new")).isEqualTo("two");
        assertThat(driver().list(volume.kind())).containsOnlyKeys("a");
    }

    @Test
    void transfersSnapshotsLinksAndModes() throws Exception {
        var from = filled("a", "one");
        Files.writeString(driver().mount(from).resolve("early"), "deleted later");
        driver().snapshot(from, "s");
        Files.delete(driver().mount(from).resolve("early"));
        var file = write(from, "two");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-x--x"));
        Files.createSymbolicLink(file.resolveSibling("link"), Path.of("/nowhere"));
        var to = volume("b");
        driver().create(to, settings());

        driver().copy(from, "s", to, "s");
        try (var stream = driver().send(from, CURRENT)) {
            driver().receive(to, CURRENT, stream);
        }

        var files = driver().mount(to);
        assertThat(read(to, "s")).isEqualTo("one");
        assertThat(read(to)).isEqualTo("two");
        assertThat(files.resolve("early")).doesNotExist();
        assertThat(Files.readSymbolicLink(files.resolve("link"))).hasToString("/nowhere");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.resolve("f"))))
                .isEqualTo("rwxr-x--x");
    }

    @Test
    void refusesAStreamThatIsCutOff() throws IOException {
        var from = filled("a", "one");
        driver().create(volume("b"), settings());
        byte[] whole;
        try (var stream = driver().send(from, CURRENT)) {
            whole = stream.readAllBytes();
        }
        var cut = new ByteArrayInputStream(whole, 0, whole.length - 40);

        assertThatThrownBy(() -> driver().receive(volume("b"), CURRENT, cut))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void enforcesAQuotaOrRefusesIt() throws IOException {
        var volume = filled("a", "one");
        if (!driver().features().contains(PoolFeature.QUOTAS)) {
            assertThatThrownBy(() -> driver().resize(volume, SMALL.size()))
                    .isInstanceOf(ApiException.class);
            return;
        }
        var big = driver().mount(volume).resolve("big");

        assertThatIOException().isThrownBy(() -> fill(big, 160));
        driver().resize(volume, 3 * SMALL.size());
        Files.delete(big);
        fill(big, 160);

        assertThat(driver().usage(volume, CURRENT).total())
                .isBetween(2 * SMALL.size(), 3 * SMALL.size());
    }

    /// Writes data that no file system can compress.
    protected static void fill(Path file, int mebibytes) throws IOException {
        var random = new SplittableRandom(1);
        var block = new byte[(int) MIB];
        try (var out = new FileOutputStream(file.toFile())) {
            for (var i = 0; i < mebibytes; i++) {
                random.nextBytes(block);
                out.write(block);
            }
            out.getFD().sync();
        }
    }

    private VolumeSettings settings() {
        return driver().features().contains(PoolFeature.QUOTAS) ? SMALL : VolumeSettings.DEFAULT;
    }

    /// Creates a volume whose file `f` holds the text.
    protected final VolumeName filled(String name, String text) throws IOException {
        driver().create(volume(name), settings());
        write(volume(name), text);
        return volume(name);
    }

    protected final Path write(VolumeName volume, String text) throws IOException {
        return Files.writeString(driver().mount(volume).resolve("f"), text);
    }

    protected final String read(VolumeName volume) throws IOException {
        return Files.readString(driver().mount(volume).resolve("f"));
    }

    protected final String read(VolumeName volume, String snapshot) throws IOException {
        try (var files = driver().openSnapshot(volume, snapshot)) {
            return Files.readString(files.path().resolve("f"));
        }
    }
}
