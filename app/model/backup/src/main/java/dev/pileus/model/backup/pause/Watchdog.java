package dev.pileus.model.backup.pause;

import dev.pileus.api.Json;
import dev.pileus.base.Subprocess;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The run's end of the pipe to its child process, [WatchdogMain]. Thread-safe.
final class Watchdog {
    static final String READY = "watchdog ready";
    private static final Duration STARTUP = Duration.ofSeconds(90);
    private static final List<String> OPTIONS =
            List.of(
                    "-Xmx64m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "--enable-native-access=ALL-UNNAMED",
                    "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                    "-Dslf4j.internal.verbosity=ERROR");

    private final Process process;

    /// One line in the pipe, which replaces the earlier ones about its instance.
    ///
    /// @param obligation null if nothing is left to undo
    /// @param within the time after which the instance is resumed although the run is alive
    record Message(InstanceKey key, @Nullable Obligation obligation, @Nullable Duration within) {}

    private Watchdog(Process process) {
        this.process = process;
    }

    /// Returns the command line of a watchdog from this process's runtime and class path.
    static List<String> command() {
        var words = new ArrayList<String>();
        // Leaves the process group, which a terminal and `timeout` signal as a whole.
        Subprocess.find("setsid", "/usr/bin").ifPresent(found -> words.add(found.toString()));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(OPTIONS);
        Stream.of("user.home", "pileus.ssh.config")
                .filter(name -> System.getProperty(name) != null)
                .forEach(name -> words.add("-D" + name + "=" + System.getProperty(name)));
        words.addAll(List.of("-cp", System.getProperty("java.class.path")));
        words.add(WatchdogMain.class.getName());
        return words;
    }

    /// Starts a watchdog, and waits until the server has accepted it.
    ///
    /// @throws FailedException with the child's output, if it ends or stays silent
    static Watchdog start(List<String> command, String handover) {
        Watchdog started;
        try {
            started = new Watchdog(new ProcessBuilder(command).redirectErrorStream(true).start());
        } catch (IOException e) {
            throw new FailedException(Phrase.of("pause.watchdog.failed", e.toString()));
        }
        var ready = new CompletableFuture<Boolean>();
        var output = new InstanceCommand.Tail();
        Thread.ofPlatform()
                .daemon()
                .name("watchdog")
                .start(() -> {
                    started.write(handover);
                    started.read(output, ready);
                });
        if (!ready.completeOnTimeout(false, STARTUP.toSeconds(), TimeUnit.SECONDS).join()) {
            started.process.destroyForcibly();
            throw new FailedException(Phrase.of("pause.watchdog.failed", output.text()));
        }
        return started;
    }

    private void read(InstanceCommand.Tail output, CompletableFuture<Boolean> ready) {
        try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line; (line = lines.readLine()) != null; ) {
                if (line.equals(READY)) {
                    ready.complete(true);
                }
                output.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException closed) {
            // Counts as the end of the output.
        }
        ready.complete(false);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /// Sends a message; returns false if the watchdog has ended.
    boolean tell(Message message) {
        return write(Json.mapper().writeValueAsString(message));
    }

    private synchronized boolean write(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
            return true;
        } catch (IOException ended) {
            return false;
        }
    }

    /// Closes the pipe, upon which the watchdog undoes what is left and ends. Waits briefly for it.
    synchronized void dismiss() {
        try {
            process.getOutputStream().close();
            process.waitFor(Duration.ofSeconds(5));
        } catch (IOException ended) {
            // The watchdog has ended already.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
