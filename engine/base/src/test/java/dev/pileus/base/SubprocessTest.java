package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SubprocessTest {
    private static Subprocess shell(String script) throws IOException {
        return Subprocess.start(new ProcessBuilder("sh", "-c", script));
    }

    @Test
    void passesMoreThanAPipeHoldsOnAllStreams() throws Exception {
        var text = "日本".repeat(100_000);
        var script = "text=$(cat); printf %s $text >&2; printf %s $text; exit 3";
        var ended = shell(script).input(text).await();
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.output()).isEqualTo(text);
        assertThat(ended.errors()).isEqualTo(text);
    }

    @Test
    void failsOnlyBeyondTheOutputLimit() throws Exception {
        assertThat(shell("printf abc").keeping(3).await().output()).isEqualTo("abc");
        assertThatThrownBy(() -> shell("printf abcd").keeping(3).await())
                .hasMessage("the output is longer than 3 bytes");
    }

    @Test
    void marksErrorsThatWereCut() throws Exception {
        assertThat(shell("printf abcd >&2").keeping(3).await().errors()).isEqualTo("abc\n[...]");
    }

    @Test
    void timesOut() {
        assertThatThrownBy(() -> shell("exec sleep 600").await(Duration.ofMillis(20)))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void endsTheProgramAfterAnInterrupt() throws Exception {
        var caller = Thread.currentThread();
        var started = new CompletableFuture<ProcessHandle>();
        var process =
                shell("echo $$ >&2; exec sleep 600")
                        .onErrorLine(pid -> {
                            started.complete(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
                            caller.interrupt();
                        });
        assertThatThrownBy(process::await).isInstanceOf(InterruptedException.class);
        assertThat(started.get().onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void returnsWhileADaemonHoldsTheOutput() throws Exception {
        var ended = shell("sleep 600 2>&- & echo $!; sleep 0.1").leavingDaemons().await();
        var daemon = ProcessHandle.of(Long.parseLong(ended.output().strip())).orElseThrow();
        assertThat(daemon.destroy()).isTrue();
    }
}
