package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir Path folder;

    @Test
    void replacesTextAndPermissions() throws IOException {
        var file = Files.writeString(folder.resolve("a"), "old and long");
        DurableFiles.write(file, "日本", "r--r-----");
        assertThat(Files.readString(file)).isEqualTo("日本");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("r--r-----"));
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    void leavesNoDraftAfterAFailure() throws IOException {
        var taken = Files.createDirectory(folder.resolve("a"));
        assertThatThrownBy(() -> DurableFiles.write(taken, "", "rw-------"))
                .isInstanceOf(IOException.class);
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    void completesOnAnInterruptedThread() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFiles.write(folder.resolve("a"), "new", "rw-------");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(folder.resolve("a")).hasContent("new");
    }

    @Test
    void movesATreeWithADanglingLink() throws IOException {
        var draft = Files.createDirectory(folder.resolve("draft"));
        Files.createSymbolicLink(draft.resolve("link"), Path.of("missing"));
        DurableFiles.syncTree(draft);
        DurableFiles.replace(draft, folder.resolve("done"));
        assertThat(folder.resolve("done/link")).isSymbolicLink();
    }

    /// Like Windows, a zip file system has no POSIX permissions and cannot open a directory.
    @Test
    void opensNoDirectoryWithoutPosix() throws IOException {
        try (var zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", true))) {
            DurableFiles.replace(Files.createDirectory(zip.getPath("a")), zip.getPath("b"));
            assertThat(zip.getPath("b")).isDirectory();
        }
    }

    @Test
    void repeatsARefusedRenameOnlyOnWindows() throws IOException {
        var attempts = new AtomicInteger();
        DurableFiles.Rename busy =
                () -> {
                    if (attempts.incrementAndGet() < 3) {
                        throw new AccessDeniedException("open");
                    }
                };
        assertThatThrownBy(() -> DurableFiles.retryWhileOpen(Path.of("file"), busy))
                .isInstanceOf(AccessDeniedException.class);
        try (var windows = Jimfs.newFileSystem(Configuration.windows())) {
            DurableFiles.retryWhileOpen(windows.getPath("file"), busy);
        }
        assertThat(attempts).hasValue(3);
    }
}
