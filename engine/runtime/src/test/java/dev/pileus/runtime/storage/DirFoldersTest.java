package dev.pileus.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirFoldersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir Path pool;
    private final DirFolders folders = new DirFolders();

    @Test
    void reportsAFailedDeletionThatBlocksTheName() throws Exception {
        var busy = Files.createDirectories(pool.resolve("custom/busy"));
        var fresh = Files.createDirectory(pool.resolve("fresh"));
        Files.writeString(fresh.resolve("f"), "precious");
        assumeTrue(run("mount", "-t", "tmpfs", "none", busy.toString()), "mount needs root");
        try {
            var refusal = "Cannot delete the files";
            assertThatThrownBy(() -> folders.delete(busy)).hasMessageStartingWith(refusal);
            assertThatThrownBy(() -> folders.empty(pool.resolve("custom")))
                    .hasMessageStartingWith(refusal);
            assertThatThrownBy(() -> folders.moveIfThere(fresh, busy))
                    .hasMessageStartingWith(refusal);
        } finally {
            run("umount", busy.toString());
        }
        assertThat(fresh.resolve("f")).hasContent("precious");
    }

    @Test
    void restoresTheTargetOfAFailedMove() throws IOException {
        var target = Files.createDirectories(pool.resolve("outer/inner"));
        Files.writeString(target.resolve("f"), "precious");

        assertThatThrownBy(() -> folders.moveIfThere(pool.resolve("outer"), target))
                .hasMessageStartingWith("Cannot move the files");

        assertThat(target.resolve("f")).hasContent("precious");
    }

    @Test
    void deletesFoldersAndWhatAnEarlierDaemonDidNotFinish() throws IOException {
        Files.createDirectories(pool.resolve("volume/deep/down"));
        Files.createDirectories(pool.resolve(".deleted-earlier-1/deep"));
        Files.createDirectory(pool.resolve("other"));
        folders.delete(pool.resolve("volume"), pool.resolve("none"));
        assertThat(pool.toFile().list()).containsExactly("other");
    }

    @Test
    void finishesDeletionsInAllOfAPool() throws IOException {
        Files.createDirectories(pool.resolve("custom/.deleted-earlier-1/deep"));
        Files.createDirectories(pool.resolve("custom/kept"));
        folders.finishDeletions(pool);
        assertThat(pool.resolve("custom").toFile().list()).containsExactly("kept");
    }

    /// Users of privileged containers can make files that not even root may delete.
    @Test
    void deletesWhatIsImmutable() throws Exception {
        var deep = Files.createDirectories(pool.resolve("c1/deep"));
        var file = Files.createFile(deep.resolve("f"));
        assumeTrue(run("chattr", "+i", file.toString(), deep.toString()), "chattr needs root");
        folders.delete(pool.resolve("c1"));
        var left = pool.toFile().list();
        run("chattr", "-R", "-i", pool.toString());
        assertThat(left).isEmpty();
    }

    @Test
    void movesAndDeletesAVolumeThatIsItselfImmutable() throws Exception {
        var volume = Files.createDirectory(pool.resolve("v"));
        assumeTrue(run("chattr", "+i", volume.toString()), "chattr needs root");
        folders.move(volume, pool.resolve("w"));
        assumeTrue(run("chattr", "+i", pool.resolve("w").toString()), "chattr needs root");
        folders.delete(pool.resolve("w"));
        assertThat(pool).isEmptyDirectory();
    }

    @Test
    void whatCannotBeDeletedStopsNoOtherDeletion() throws Exception {
        var containers = pool.resolve("containers");
        var busy = Files.createDirectories(containers.resolve("c1/busy"));
        assumeTrue(run("mount", "-t", "tmpfs", "none", busy.toString()), "mount needs root");
        try {
            folders.delete(containers.resolve("c1"));
            folders.delete(Files.createDirectory(containers.resolve("c2")));
            assertThat(containers.toFile().list())
                    .singleElement()
                    .asString()
                    .startsWith(".deleted-");
        } finally {
            for (var left : folders.list(containers)) {
                run("umount", left.resolve("busy").toString());
            }
        }
        folders.finishDeletions(pool);
        assertThat(containers).isEmptyDirectory();
    }

    @Test
    void leavesInstancesOfAProjectThatIsCalledLikeADeletion() throws IOException {
        Files.createDirectory(pool.resolve(".deleted-x_c1"));
        Files.createDirectory(pool.resolve("c2"));
        folders.delete(pool.resolve("c2"));
        assertThat(pool.toFile().list()).containsExactly(".deleted-x_c1");
    }

    /// What was copied may be deleted next.
    @Test
    void copiesReachTheDisk() throws Exception {
        Files.write(Files.createDirectory(pool.resolve("c1")).resolve("f"), new byte[1 << 20]);
        folders.copy(pool.resolve("c1"), pool.resolve("copy"));
        var extents = HostProgram.of("filefrag", "-v", pool.resolve("copy/f").toString());
        assertThat(extents.run(TIMEOUT).output()).doesNotContain("delalloc");
    }

    private static boolean run(String... command) throws InterruptedException {
        return HostProgram.of(command).run(TIMEOUT).succeeded();
    }

    @Test
    void putsAFolderInThePlaceOfAnother() throws IOException {
        Files.writeString(Files.createDirectories(pool.resolve("new")).resolve("f"), "new");
        Files.writeString(Files.createDirectories(pool.resolve("old/deep")).resolve("f"), "old");
        folders.moveIfThere(pool.resolve("none"), pool.resolve("old"));
        assertThat(pool.resolve("old/deep/f")).hasContent("old");
        folders.moveIfThere(pool.resolve("new"), pool.resolve("old"));
        assertThat(pool.resolve("old/f")).hasContent("new");
        assertThat(pool.toFile().list()).containsExactly("old");
    }

    @Test
    void tellsWhyButNotWhere() {
        assertThatThrownBy(() -> folders.move(pool.resolve("none"), pool.resolve("there")))
                .isInstanceOf(ApiException.class)
                .hasMessageStartingWith("Cannot move the files")
                .hasMessageNotContaining(pool.toString());
    }
}
