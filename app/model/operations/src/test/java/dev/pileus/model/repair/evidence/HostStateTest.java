package dev.pileus.model.repair.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.Subprocess;
import dev.pileus.client.HostAddress;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the script on a state directory of this computer.
@EnabledOnOs(OS.LINUX)
class HostStateTest {
    private static final HostAddress ADDRESS = HostAddress.parse("10.0.0.1:8443");

    @TempDir private Path folder;
    private Path state;

    @BeforeEach
    void createState() throws IOException {
        state = folder.resolve("it's $state");
        Files.writeString(
                Files.createDirectories(state.resolve("database")).resolve("local.db"),
                "'cluster.https_address" + ADDRESS);
        Files.createFile(state.resolve("daemon.lock"));
    }

    @Test
    void readsOnlyTheEndOfAHugeLog() throws Exception {
        try (var log = new RandomAccessFile(state.resolve("daemon.log").toFile(), "rw")) {
            log.writeBytes("first\n");
            log.seek(2L << 30);
            log.writeBytes("x".repeat(100_000) + "\nlast");
        }

        var output = output();

        assertThat(output).hasSizeLessThan(65_536);
        assertThat(new HostState(output).log().entries())
                .map(DaemonLog.Entry::text)
                .containsExactly("x".repeat(1000), "last");
    }

    @Test
    void findsTheProcessThatHasTheDatabaseOpen() throws Exception {
        assertThat(new HostState(output()).isStopped()).isTrue();

        try (var _ = Files.newInputStream(state.resolve("database/local.db"))) {
            assertThat(new HostState(output()).pid()).contains(ProcessHandle.current().pid());
        }
    }

    @Test
    void discardsTheReadingOfAnotherMembersHost() throws Exception {
        var read = new HostState(output());

        assertThat(HostReader.identified(read, ADDRESS, "")).isSameAs(read);
        assertThat(HostReader.identified(read, HostAddress.parse("10.0.0.2:8443"), ""))
                .isInstanceOf(HostReading.Unread.class);
    }

    private String output() throws Exception {
        return Subprocess.start(new ProcessBuilder("sh", "-s"))
                .input(HostState.script(ADDRESS, List.of(), List.of(state.toString())))
                .await()
                .output();
    }
}
