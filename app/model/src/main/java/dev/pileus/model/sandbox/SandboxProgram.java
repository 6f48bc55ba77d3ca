package dev.pileus.model.sandbox;

import dev.pileus.client.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Manages sandboxes through the launcher script `pileus`, which passes its path to the console in
/// the system property `pileus.door`. The members outlive the console; `./pileus sandbox down`
/// stops them.
public final class SandboxProgram {
    private static final String DOOR = "pileus.door";

    private final String door;

    private SandboxProgram(String door) {
        this.door = door;
    }

    /// Returns the launcher that started this console; empty if it was started another way.
    public static Optional<SandboxProgram> ofThisConsole() {
        return Optional.ofNullable(System.getProperty(DOOR)).map(SandboxProgram::at);
    }

    static SandboxProgram at(String door) {
        return new SandboxProgram(door);
    }

    /// Returns the directory of the sandbox that a server belongs to; empty if it belongs to none.
    public static Optional<Path> folder(Endpoint server) {
        return server instanceof Endpoint.Unix(var socket)
                ? Optional.ofNullable(socket.toAbsolutePath().getParent())
                        .map(Path::getParent)
                        .filter(folder -> Files.exists(folder.resolve("sandbox.properties")))
                : Optional.empty();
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
    /// @param progress receives each progress line that the launcher prints
    /// @return the first member's unix socket
    /// @throws SandboxException if the launcher fails or its output is not understood
    public Path up(Consumer<String> progress)
            throws SandboxException, IOException, InterruptedException {
        return socket(run(progress, "up", "--print-socket"));
    }

    private String run(Consumer<String> progress, String... command)
            throws SandboxException, IOException, InterruptedException {
        var words = new ArrayList<>(List.of(door, "sandbox"));
        words.addAll(List.of(command));
        var process = new ProcessBuilder(words).start();
        try {
            process.getOutputStream().close();
            var said = listen(process.getErrorStream(), progress);
            var answer =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new SandboxException(said.isEmpty() ? "" : said.getLast());
            }
            return answer.strip();
        } finally {
            // after a cancellation, this ends only the launcher; started members keep running
            process.destroy();
        }
    }

    private static Path socket(String answer) throws SandboxException {
        try {
            return Path.of(answer);
        } catch (InvalidPathException e) {
            throw new SandboxException(answer);
        }
    }

    /// Reads the launcher's standard error to its end. Standard output is short enough to wait in
    /// the pipe meanwhile.
    private static List<String> listen(InputStream words, Consumer<String> progress)
            throws IOException {
        var said = new ArrayList<String>();
        try (var reader =
                new BufferedReader(new InputStreamReader(words, StandardCharsets.UTF_8))) {
            for (var line = reader.readLine(); line != null; line = reader.readLine()) {
                said.add(line.replaceFirst("^pileus: ", ""));
                progress.accept(said.getLast());
            }
        }
        return said;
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
