package dev.pileus.tooling;

import dev.pileus.base.DirectoryTree;
import dev.pileus.base.EngineLauncher;
import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// A temporary folder, and the programs that the tour or a benchmark runs in it. Closing ends the
/// programs, stops the sandbox and deletes the folder. SIGTERM and SIGINT close it too.
final class ToolWorkspace implements AutoCloseable {
    private final Path folder;
    private final String launcher = EngineLauncher.ofThisProcess().orElseThrow().script();
    private boolean hasSandbox;
    private boolean closed;

    private ToolWorkspace(Path folder) {
        this.folder = folder;
    }

    /// Takes over a folder that the caller has just created.
    static ToolWorkspace in(Path folder) {
        var workspace = new ToolWorkspace(folder);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(workspace::close));
        return workspace;
    }

    /// Returns the path of a file in the clone.
    Path source(String name) {
        return Path.of(launcher).resolveSibling(name);
    }

    /// Starts a sandbox in the folder, and returns whether it is up. Closing waits for this, since
    /// `sandbox down` would miss a member that is still being started.
    synchronized boolean startSandbox(String... options) throws IOException, InterruptedException {
        requireOpen();
        hasSandbox = true;
        return sandbox("up", options);
    }

    /// Runs a program with this process's output, and returns its exit status.
    int run(String... command) throws IOException, InterruptedException {
        return start(List.of(command)).await().code();
    }

    /// Runs a main class with the JVM options that the launcher has for it, and returns its exit
    /// status. Its console keeps the configuration in the folder.
    int runTool(String name, String... arguments) throws IOException, InterruptedException {
        return start(launch(List.of("tool", name), arguments)).await().code();
    }

    /// Works as [#runTool], but in the background.
    Future<Integer> startTool(String name, String... arguments) {
        var running = new FutureTask<>(() -> runTool(name, arguments));
        Thread.ofPlatform().daemon().start(running);
        return running;
    }

    private synchronized Subprocess start(List<String> command) throws IOException {
        requireOpen();
        var builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        return Subprocess.start(builder);
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("Stopped by a signal");
        }
    }

    /// Runs a command of the sandbox, and prints its output only if it fails.
    private boolean sandbox(String command, String... options)
            throws IOException, InterruptedException {
        var words = launch(List.of("sandbox", command, "--dir", folder.toString()), options);
        var result =
                Subprocess.start(new ProcessBuilder(words).redirectErrorStream(true))
                        .leavingDaemons()
                        .await();
        if (!result.succeeded()) {
            System.err.print(result.output());
        }
        return result.succeeded();
    }

    private List<String> launch(List<String> command, String... arguments) {
        var words = new ArrayList<>(List.of(launcher));
        words.addAll(command);
        words.addAll(List.of(arguments));
        return words;
    }

    /// Ends everything, and deletes the folder.
    ///
    /// @throws IllegalStateException if the sandbox does not stop; its folder then stays
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        for (var program : ProcessHandle.current().children().toList()) {
            program.destroy();
            program.onExit().join();
        }
        try {
            if (hasSandbox && !sandbox("down", "--delete")) {
                throw new IOException("sandbox down has failed");
            }
            DirectoryTree.delete(folder);
        } catch (IOException | InterruptedException failed) {
            throw new IllegalStateException(folder + " is left behind", failed);
        }
    }
}
