package dev.pileus.model.repair.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleLogTest {
    @TempDir private Path home;

    @Test
    void rotatesInPlaceAndStaysPrivate() throws IOException {
        try (var log = ConsoleLog.open(home)) {
            log.append("first");
            var inode = Files.getAttribute(log.file(), "fileKey");
            for (int round = 0; round < 3; round++) {
                Files.writeString(
                        log.file(), ("old" + round + "...\n").repeat(ConsoleLog.FILE_BYTES / 8));
                log.append("new");
            }
            assertThat(log.file()).hasContent("new");
            assertThat(Files.getAttribute(log.file(), "fileKey")).isEqualTo(inode);
            assertThat(ConsoleLog.tail(log.file())).startsWith("old2").endsWith("old2...\nnew\n");
        }
        try (var files = Files.list(ConsoleLog.folder(home))) {
            assertThat(files)
                    .hasSize(3)
                    .allSatisfy(file -> {
                        assertThat(Files.size(file)).isLessThanOrEqualTo(ConsoleLog.FILE_BYTES);
                        assertThat(
                                        PosixFilePermissions.toString(
                                                Files.getPosixFilePermissions(file)))
                                .isEqualTo("rw-------");
                    });
        }
    }

    @Test
    void givesEachConsoleItsOwnFileUpToALimit() throws IOException {
        var logs = new ArrayList<ConsoleLog>();
        while (logs.size() < ConsoleLog.MOST_CONSOLES) {
            logs.add(ConsoleLog.open(home));
        }
        assertThat(logs).map(ConsoleLog::file).doesNotHaveDuplicates();
        assertThatThrownBy(() -> ConsoleLog.open(home)).hasMessageContaining("other consoles");
        logs.getFirst().append("before");
        logs.forEach(ConsoleLog::close);

        try (var next = ConsoleLog.open(home)) {
            next.append("after");
            assertThat(next.file()).hasContent("before\nafter");
        }
    }

    @Test
    void anInterruptedThreadWritesAndRotates() throws IOException {
        try (var log = ConsoleLog.open(home)) {
            Files.writeString(log.file(), "old\n".repeat(ConsoleLog.FILE_BYTES / 4 + 1));
            Thread.currentThread().interrupt();
            try {
                log.append("one");
                log.append("two");
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertThat(ConsoleLog.tail(log.file())).endsWith("old\none\ntwo\n");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @EnabledOnOs(OS.LINUX)
    void readsOnlyTheEndOfTwoGigabytes(boolean hasLineEnds) throws IOException {
        var file = home.resolve("huge.log");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.seek(2L << 30);
            sparse.writeBytes(hasLineEnds ? "half a secret\nthe end\n" : "half a secret");
        }
        // The first reading also loads classes.
        assertThat(ConsoleLog.tail(file)).isEqualTo(hasLineEnds ? "the end\n" : "");

        long before = bytesRead();
        ConsoleLog.tail(file);

        assertThat(bytesRead() - before)
                .isBetween((long) ConsoleLog.TAIL_BYTES, 2L * ConsoleLog.TAIL_BYTES);
    }

    private static long bytesRead() throws IOException {
        return Long.parseLong(
                Files.readAllLines(Path.of("/proc/thread-self/io"))
                        .getFirst()
                        .replaceAll("\\D", ""));
    }
}
