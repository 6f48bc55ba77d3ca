package dev.pileus.runtime.storage.btrfs;

import static dev.pileus.domain.storage.VolumeDriver.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.base.DirectoryMounts;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.runtime.storage.VolumeDriverContract;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealBtrfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RealBtrfs
class BtrfsVolumesIT extends VolumeDriverContract {
    @TempDir static Path state;

    @BeforeAll
    static void createPool() {
        new BtrfsDriver(state).create("p", Map.of("size", "2GiB"));
    }

    @AfterAll
    static void releasePool() throws IOException {
        new DirectoryMounts(state.toRealPath()).release();
    }

    @Override
    protected VolumeDriver driver() {
        return new BtrfsDriver(state).volumes("p", Map.of());
    }

    @Test
    void snapshotsShareTheirDataAndCannotBeWritten() throws Exception {
        var volume = filled("a", "one");
        fill(driver().path(volume).resolve("big"), 8);

        driver().snapshot(volume, "s");

        try (var snapshot = driver().openSnapshot(volume, "s")) {
            assertThatIOException()
                    .isThrownBy(() -> Files.writeString(snapshot.path().resolve("f"), "two"))
                    .withMessageContaining("Read-only");
            var figures =
                    Command.of(
                                    "btrfs",
                                    "filesystem",
                                    "du",
                                    "--raw",
                                    "--summarize",
                                    snapshot.path() + "/big")
                            .output()
                            .lines()
                            .toList()
                            .getLast();
            assertThat(figures.strip().split("\\s+", -1)).startsWith(Long.toString(8 * MIB), "0");
        }
        assertThat(driver().usage(volume, "s").used()).isBetween(8 * MIB, 9 * MIB);
    }

    @Test
    void keepsTheQuotaThroughRestoreRenameAndTransfer() throws Exception {
        var volume = filled("a", "one");
        driver().resize(volume, 16 * MIB);
        driver().snapshot(volume, "s");
        var restored = volume(Purpose.RESTORED.of(7));

        driver().clone(volume, "s", restored);
        driver().replace(volume, restored);
        driver().rename(volume, volume(Purpose.MOVING.of(7)));
        var renamed = volume("b");
        driver().rename(volume(Purpose.MOVING.of(7)), renamed);
        driver().copy(renamed, "s", renamed, CURRENT);
        try (var stream = driver().send(renamed, "s")) {
            driver().receive(renamed, CURRENT, stream);
        }

        assertThat(driver().usage(renamed, CURRENT).total()).isEqualTo(16 * MIB);
        var big = driver().path(renamed).resolve("big");
        assertThatIOException().isThrownBy(() -> fill(big, 20)).withMessageContaining("quota");
        assertThat(driver().usage(renamed, CURRENT).used()).isBetween(12 * MIB, 17 * MIB);

        driver().resize(renamed, 0);
        fill(big, 20);
        assertThat(driver().usage(renamed, CURRENT).total()).isZero();
    }

    @Test
    void snapshotsRestoresAndDeletesNestedSubvolumes() throws Exception {
        var volume = filled("a", "one");
        // the inner name is no valid UTF-8, and its parent is read-only
        within(
                volume,
                """
                mkdir -p var/lib; btrfs subvolume create var/lib/outer; cd var/lib/outer
                inner=$(printf 'in\\377ner'); btrfs subvolume create "$inner"
                echo deep > "$inner/f"; echo middle > f; btrfs property set . ro true
                """);
        driver().snapshot(volume, "s");
        within(volume, "for f in var/lib/outer/in*ner/f; do echo changed > $f; done");

        var restored = volume(Purpose.RESTORED.of(7));
        driver().clone(volume, "s", restored);
        driver().replace(volume, restored);

        assertThat(
                        within(
                                        volume,
                                        "cd var/lib/outer; cat f in*ner/f; btrfs property get . ro; stat -c %i in*ner")
                                .lines())
                .containsExactly("middle", "deep", "ro=true", "256");
        driver().delete(volume);
        assertThat(subvolumes()).isEmpty();
    }

    @Test
    void raisesTheQuotaOfAVolumeThatExceedsIt() throws Exception {
        var volume = filled("a", "one");
        within(volume, "head -c 8M /dev/urandom > big; sync -f .");
        driver().resize(volume, 4 * MIB);
        within(volume, "sync -f .");

        driver().resize(volume, 32 * MIB);

        assertThat(within(volume, "echo fits > note; cat note")).isEqualTo("fits");
    }

    @Test
    void deletesAFullVolumeWithNestedSubvolumesAndImmutableDirectories() throws Exception {
        var volume = filled("a", "one");
        within(
                volume,
                "mkdir locked; btrfs subvolume create locked/nested; chattr +i locked locked/nested");
        driver().resize(volume, 4 * MIB);
        assertThatIOException().isThrownBy(() -> fill(driver().path(volume).resolve("big"), 8));

        driver().delete(volume);

        assertThat(subvolumes()).isEmpty();
    }

    private String within(VolumeName volume, String script) {
        return Command.of("sh", "-ec", "cd \"$0\"; " + script, driver().path(volume).toString())
                .output();
    }

    private static String subvolumes() {
        return Command.of("btrfs", "subvolume", "list", state.resolve("storage-pools/p").toString())
                .output();
    }
}
