package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.base.ShellWords;
import dev.pileus.runtime.HostProgram;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;

/// Runs a callback during a container's start, after its namespaces exist and before init runs.
///
/// At that point liblxc runs `lxc.hook.start-host` and waits for it. The hook writes the
/// container's PID to one named pipe and waits for an answer on another. If the daemon exits, the
/// hook ends and the start fails.
final class StartHook implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// The hook's shell script; `$0` is the directory of the pipes.
    private static final String SCRIPT =
            "cd \"$0\" && echo $LXC_PID > started && read answer < answer && test \"$answer\" = go";

    private final Path folder;
    private final RandomAccessFile started;
    private final RandomAccessFile answer;
    private final CompletableFuture<Void> work;

    private StartHook(Path folder, LongConsumer work) throws IOException {
        this.folder = folder;
        // Opens the named pipes for both reading and writing, so that the open does not block.
        started = new RandomAccessFile(folder.resolve("started").toFile(), "rw");
        answer = new RandomAccessFile(folder.resolve("answer").toFile(), "rw");
        this.work = CompletableFuture.runAsync(() -> serve(work), StartHook::run);
    }

    /// Creates the pipes and waits for the container in the background.
    ///
    /// @param folder the container's configuration directory
    /// @param work receives the container's PID; the start fails if it throws
    static StartHook in(Path folder, LongConsumer work) throws IOException, InterruptedException {
        for (var name : new String[] {"started", "answer"}) {
            var pipe = folder.resolve(name);
            Files.deleteIfExists(pipe);
            var made = HostProgram.of("mkfifo", "-m", "600", pipe.toString()).run(TIMEOUT);
            if (!made.succeeded()) {
                throw new IOException(made.errors().strip());
            }
        }
        return new StartHook(folder, work);
    }

    private static void run(Runnable task) {
        Thread.ofPlatform().daemon().name("container-start").start(task);
    }

    /// Returns the LXC configuration line that installs the hook.
    String config() {
        return "lxc.hook.start-host = timeout 60 sh -c '"
                + SCRIPT
                + "' "
                + ShellWords.quoted(folder.toString());
    }

    /// Returns the configuration line of a stop hook that creates a marker file when the container
    /// reboots from inside. liblxc's own restart would use the old configuration, and fails to set
    /// up the ID mapping again.
    static String onReboot(Path file) {
        return "lxc.hook.stop = sh -c 'test \"$LXC_TARGET\" != reboot || : > \"$0\"' "
                + ShellWords.quoted(file.toString());
    }

    private void serve(LongConsumer work) {
        try {
            var process = started.readLine();
            if (process.isEmpty()) {
                return;
            }
            var outcome = "no";
            try {
                work.accept(Long.parseLong(process));
                outcome = "go";
            } finally {
                answer.writeBytes(outcome + "\n");
            }
        } catch (IOException e) {
            throw new ApiException(500, "Cannot prepare the container: " + e.getMessage());
        }
    }

    /// Waits for the callback and rethrows its failure, if any. Call it after `lxc-start` has
    /// exited.
    void finish() throws IOException {
        // unblocks the reader if the start failed before the hook ran
        started.writeBytes("\n");
        try {
            work.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException refusal ? refusal : e;
        }
    }

    @Override
    public void close() throws IOException {
        started.close();
        answer.close();
        // Deletes the pipes, so that a later run of the hook does not block waiting for this
        // daemon.
        Files.deleteIfExists(folder.resolve("started"));
        Files.deleteIfExists(folder.resolve("answer"));
    }
}
