package dev.pileus.model.connections;

import dev.pileus.base.EngineLauncher;
import dev.pileus.base.Subprocess;
import dev.pileus.client.Endpoint;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Manages sandboxes through the launcher script `pileus`, which passes its path to the console in
/// the system property `pileus.door`. The members outlive the console; `./pileus sandbox down`
/// stops them.
public final class SandboxProgram {

    private final String door;

    private SandboxProgram(String door) {
        this.door = door;
    }

    /// Returns the launcher that started this console; empty if it was started another way.
    public static Optional<SandboxProgram> ofThisConsole() {
        return EngineLauncher.ofThisProcess().map(EngineLauncher::script).map(SandboxProgram::at);
    }

    static SandboxProgram at(String door) {
        return new SandboxProgram(door);
    }

    /// Returns the directory of the sandbox that a server belongs to; empty if it belongs to none.
    public static Optional<Path> folder(Endpoint server) {
        return SandboxServers.folder(server);
    }

    /// A standalone server that was added to the sandbox and has not joined yet.
    ///
    /// @param address the address at which other servers reach it
    public record Newcomer(Path socket, String address) {}

    /// Starts one more standalone server on this computer; blocks until it responds.
    ///
    /// @param folder the sandbox's directory
    /// @throws SandboxException if the launcher fails or its output is not understood
    public Newcomer addServer(Path folder)
            throws SandboxException, IOException, InterruptedException {
        var answer = run(step -> {}, "add", "--dir", folder.toString());
        var lines = answer.lines().toList();
        if (lines.size() != 2) {
            throw new SandboxException(answer);
        }
        return new Newcomer(socket(lines.getFirst()), lines.getLast());
    }

    /// Starts the sandbox unless it is running; blocks until its cluster is formed.
    ///
    /// @param progress receives each progress line that the launcher prints, on another thread
    /// @return the first member's unix socket
    /// @throws SandboxException if the launcher fails or its output is not understood
    public Path up(Consumer<String> progress)
            throws SandboxException, IOException, InterruptedException {
        return socket(run(progress, "up", "--print-socket"));
    }

    private String run(Consumer<String> progress, String... command)
            throws SandboxException, IOException, InterruptedException {
        var words = new ArrayList<>(new EngineLauncher(door).admin());
        words.add("sandbox");
        words.addAll(List.of(command));
        var last = new AtomicReference<>("");
        Consumer<String> listener =
                line -> {
                    var step = line.replaceFirst("^pileus: ", "");
                    last.set(step);
                    progress.accept(step);
                };
        // A cancellation ends only the launcher; started members keep running.
        var ended =
                Subprocess.start(new ProcessBuilder(words))
                        .onErrorLine(listener)
                        .leavingDaemons()
                        .await();
        if (!ended.succeeded()) {
            throw new SandboxException(String.valueOf(last.get()));
        }
        return ended.output().strip();
    }

    private static Path socket(String answer) throws SandboxException {
        try {
            return Path.of(answer);
        } catch (InvalidPathException e) {
            throw new SandboxException(answer);
        }
    }

    /// A sandbox command failed. The message is the launcher's last error line, or its unexpected
    /// output.
    public static final class SandboxException extends Exception {
        private static final long serialVersionUID = 1L;

        SandboxException(String message) {
            super(message);
        }
    }
}
