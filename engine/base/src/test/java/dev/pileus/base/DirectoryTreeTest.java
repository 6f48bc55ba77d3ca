package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTreeTest {
    @TempDir private Path directory;

    @Test
    void deletesLinksButNotWhatTheyLeadTo() throws IOException {
        var outside = Files.createDirectories(directory.resolve("outside"));
        var kept = Files.writeString(outside.resolve("kept"), "");
        Files.setPosixFilePermissions(kept, PosixFilePermissions.fromString("r--------"));
        var tree = directory.resolve("tree");
        Files.createDirectories(tree.resolve("inner"));
        Files.createSymbolicLink(tree.resolve("inner/folder"), outside);
        Files.createSymbolicLink(tree.resolve("inner/file"), kept);
        Files.createSymbolicLink(tree.resolve("nowhere"), Path.of("missing"));
        Files.createSymbolicLink(tree.resolve("loop"), Path.of("loop"));
        DirectoryTree.delete(tree);
        assertThat(tree).doesNotExist();
        assertThat(Files.getPosixFilePermissions(kept))
                .isEqualTo(PosixFilePermissions.fromString("r--------"));
    }

    @Test
    void deletesOnlyTheLinkIfTheRootIsOne() throws IOException {
        var outside = Files.createDirectories(directory.resolve("outside"));
        var kept = Files.writeString(outside.resolve("kept"), "");
        DirectoryTree.delete(Files.createSymbolicLink(directory.resolve("link"), outside));
        DirectoryTree.delete(Files.createSymbolicLink(directory.resolve("loose"), Path.of("none")));
        assertThat(kept).exists();
        assertThat(directory.toFile().list()).containsExactly("outside");
    }

    @Test
    void deletesFilesThatAreReadOnly() throws IOException {
        var tree = Files.createDirectories(directory.resolve("tree"));
        var file = Files.writeString(tree.resolve("file"), "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        DirectoryTree.delete(tree);
        assertThat(tree).doesNotExist();
    }

    @Test
    void doesNothingWhereNothingIs() throws IOException {
        DirectoryTree.delete(directory.resolve("missing"));
        assertThat(directory).isEmptyDirectory();
    }
}
