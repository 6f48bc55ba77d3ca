package dev.pileus.runtime.storage.zfs;

import static dev.pileus.domain.storage.VolumeDriver.CURRENT;
import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.VolumeDriverContract;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealZfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealZfs
class ZfsVolumesIT extends VolumeDriverContract {
    private static final String POOL = "contract";
    private static final Map<String, String> CONFIG = new HashMap<>();

    @TempDir static Path state;
    private static ZfsDriver zfs;

    @BeforeAll
    static void createPool() {
        zfs = new ZfsDriver(state);
        CONFIG.putAll(zfs.create(POOL, Map.of("size", "2GiB")));
        zfs.activate(POOL, CONFIG);
    }

    @AfterAll
    static void deletePool() {
        zfs.delete(POOL, CONFIG);
        assertThat(MountPoints.below(state)).isEmpty();
        assertThat(state.resolve("disks")).isEmptyDirectory();
    }

    @Override
    protected VolumeDriver driver() {
        return zfs.volumes(POOL, CONFIG);
    }

    @Test
    void acceptsTheLongestNames() throws Exception {
        var name = "日".repeat(85);
        var volume = filled(name, "one");
        driver().snapshot(volume, name);

        driver().tidy();

        assertThat(read(volume, name)).isEqualTo("one");
    }

    @Test
    void destroysWhatAnAdministratorLabelsAsUnused() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        driver().unmount(volume);
        var dataset = driver().location(volume, CURRENT);

        for (var location : List.of(driver().location(volume, "s"), dataset)) {
            Command.of("zfs", "set", "pileus:label=v1/unused", location).output();
        }
        driver().tidy();

        assertThat(driver().exists(volume)).isFalse();
        assertThat(Command.of("zfs", "list", "-H", "-o", "name").output()).doesNotContain(dataset);
    }

    @Test
    void renamingAndDeletingAnOriginLeavesItsBusyCloneMounted() throws Exception {
        var origin = filled("a", "one");
        driver().clone(origin, CURRENT, volume("b"));

        try (var open = Files.newBufferedReader(driver().mount(volume("b")).resolve("f"))) {
            driver().rename(origin, volume(Purpose.MOVING.of(1)));
            driver().delete(volume(Purpose.MOVING.of(1)));

            assertThat(driver().isMounted(volume("b"))).isTrue();
            assertThat(open.readLine()).isEqualTo("one");
        }
        awaitDatasets(1);
    }

    @Test
    void aRestoreKeepsTheQuotaAndPinsNothingOnceTheSnapshotsAreDeleted() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "old");
        write(volume, "two");
        driver().snapshot(volume, "new");
        fill(driver().mount(volume).resolve("big"), 20);

        restore(volume, "old");

        assertThat(driver().usage(volume, CURRENT).total()).isEqualTo(SMALL.size());
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> {
                    driver().tidy();
                    assertThat(Zfs.get(POOL + "/volumes", "used").number("used"))
                            .isLessThan(10 * MIB);
                });
        assertThat(read(volume, "old")).isEqualTo("one");
        assertThat(read(volume, "new")).isEqualTo("two");
        driver().deleteSnapshot(volume, "old");
        driver().deleteSnapshot(volume, "new");
        awaitDatasets(1);
        assertThat(read(volume)).isEqualTo("one");
    }

    @Test
    void aQuotaBelowTheFilesStopsGrowthAndAppliesOnceTheyFit() throws Exception {
        var volume = filled("a", "one");
        var big = driver().mount(volume).resolve("big");
        fill(big, 20);
        driver().snapshot(volume, "full");

        driver().resize(volume, 10 * MIB);
        restore(volume, "full");

        assertThat(big).hasSize(20 * MIB);
        assertThat(driver().usage(volume, CURRENT).total()).isEqualTo(10 * MIB);
        assertThatThrownBy(() -> fill(big.resolveSibling("more"), 20))
                .isInstanceOf(IOException.class);
        Files.delete(big);
        Files.deleteIfExists(big.resolveSibling("more"));
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> {
                    driver().snapshot(volume, "flushes");
                    driver().tidy();
                    assertThat(Zfs.tree(POOL + "/volumes", "refquota"))
                            .anyMatch(dataset -> dataset.number("refquota") == 10 * MIB);
                });
    }

    @Test
    void neverDestroysTheSnapshotsOfOtherTools() throws Exception {
        var volume = filled("a", "one");
        var backup = datasets().getFirst() + "@backup";
        ZFS.run("snapshot", backup);
        driver().tidy();
        assertThat(driver().snapshots(volume)).isEmpty();

        driver().delete(volume);

        assertThat(datasets()).contains(backup);
        assertThatThrownBy(() -> zfs.delete(POOL, CONFIG))
                .hasMessageContaining("leftover datasets: " + backup);
        ZFS.run("destroy", backup);
        awaitDatasets(0);
    }

    @Test
    void copiesInFullWithoutCloneCopy() throws Exception {
        var config = new HashMap<>(CONFIG);
        config.put("zfs.clone_copy", "false");

        zfs.volumes(POOL, config).clone(filled("a", "one"), CURRENT, volume("b"));

        assertThat(read(volume("b"))).isEqualTo("one");
        assertThat(datasets()).noneMatch(name -> name.contains("@"));
    }

    @Test
    void aNewDaemonReleasesTheSnapshotsThatTheOldOneHadOpen() throws Exception {
        var volume = filled("a", "one");
        driver().snapshot(volume, "s");
        var open = driver().openSnapshot(volume, "s").path();
        driver().tidy();
        assertThat(open.resolve("f")).hasContent("one");

        zfs = new ZfsDriver(state);

        awaitDatasets(2);
        assertThat(open).doesNotExist();
    }

    private void restore(VolumeName volume, String snapshot) throws InterruptedException {
        driver().clone(volume, snapshot, volume(Purpose.RESTORED.of(1)));
        driver().replace(volume, volume(Purpose.RESTORED.of(1)));
    }

    private static List<String> datasets() {
        return Zfs.tree(POOL + "/volumes", "type").stream().skip(1).map(Zfs.Dataset::name).toList();
    }

    private void awaitDatasets(int count) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    driver().tidy();
                    assertThat(datasets()).hasSize(count);
                });
    }
}
