package dev.pileus.cli.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.cli.base.DaemonLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shell scripts in the place of a member's daemon: how they end decides what follows.
class MemberProcessTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// As `-XX:+ExitOnOutOfMemoryError` ends a JVM.
    private static final int OUT_OF_MEMORY = 3;

    @TempDir private Path folder;

    private Path runs;
    private MemberProcess process;

    @BeforeEach
    void make() {
        var sandbox = new SandboxFolder(folder);
        sandbox.make(1, 20_000);
        runs = folder.resolve("runs");
        process = new MemberProcess(sandbox.members().getFirst());
    }

    @AfterEach
    void stop() {
        process.stop(TIMEOUT);
    }

    @Test
    void aDaemonWithoutMemoryIsStartedAgain() throws IOException {
        start("[ $(wc -l < \"$0\") -gt 1 ] || exit " + OUT_OF_MEMORY + "; exec sleep 60");

        await("the second one").atMost(TIMEOUT).until(() -> runs().size() == 2);
        assertThat(process.isRunning()).isTrue();
        assertThat(process.logTail()).contains("ran out of memory");

        process.stop(TIMEOUT);
        assertThat(ProcessHandle.of(Long.parseLong(runs().getLast()))).isEmpty();
    }

    @Test
    void aDaemonThatEndsStaysAway() throws IOException {
        start("exit 1");

        await("its end").atMost(TIMEOUT).until(() -> !process.isRunning());
        assertThat(runs()).hasSize(1);
    }

    @Test
    void aMemberWhoseLockIsHeldIsRunning() throws IOException {
        var member = folder.resolve("m1");
        Files.writeString(member.resolve("daemon.lock"), "");
        assertThat(process.isRunning()).isFalse();

        try (var _ = DaemonLock.take(member)) {
            assertThat(process.isRunning()).isTrue();
            assertThatThrownBy(() -> process.stop(Duration.ZERO))
                    .hasMessageStartingWith("m1 did not stop");
        }
    }

    /// Each run writes down its process first.
    private void start(String script) {
        process.start(
                _ -> List.of("/bin/sh", "-c", "echo $$ >> \"$0\"; " + script, runs.toString()));
    }

    private List<String> runs() throws IOException {
        return Files.exists(runs) ? Files.readAllLines(runs) : List.of();
    }
}
