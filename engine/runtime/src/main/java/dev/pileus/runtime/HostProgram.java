package dev.pileus.runtime;

import dev.pileus.api.ApiException;
import dev.pileus.base.ProgramResult;
import dev.pileus.base.Subprocess;
import dev.pileus.base.ThisSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// Runs a host program to completion and captures its output. The command is an argument list,
/// never a shell line. The process is never leaked. It inherits the daemon's environment, which
/// distinguishes its descendants from unrelated processes.
public final class HostProgram {
    static final String SEARCHED = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// The default limit of each output stream, in bytes.
    private static final int KEPT = 1 << 22;

    private final List<String> command;
    private final boolean searching;
    private final int kept;
    private final String input;

    private HostProgram(List<String> command, boolean searching, int kept, String input) {
        this.command = List.copyOf(command);
        this.searching = searching;
        this.kept = kept;
        this.input = input;
    }

    public static HostProgram of(String... command) {
        return of(List.of(command));
    }

    public static HostProgram of(List<String> command) {
        return new HostProgram(command, true, KEPT, "");
    }

    /// Returns a copy that runs without `PATH`, so that it finds no optional host programs.
    public HostProgram withoutPath() {
        return new HostProgram(command, false, kept, input);
    }

    /// Returns a copy with another output limit, for output whose length untrusted users control.
    ///
    /// @param bytes the limit of each output stream
    public HostProgram keeping(int bytes) {
        return new HostProgram(command, searching, bytes, input);
    }

    /// Returns a copy that reads a text from its standard input.
    public HostProgram withInput(String text) {
        return new HostProgram(command, searching, kept, text);
    }

    /// Looks up an executable in the standard system directories; empty if the host lacks it.
    public static Optional<Path> find(String name) {
        return ThisSystem.isLinux() ? Subprocess.find(name, SEARCHED) : Optional.empty();
    }

    /// Runs the program and waits for it to exit. A non-zero exit code is returned, not thrown.
    ///
    /// @throws ApiException 500 if it cannot be started, or exceeds the timeout or the output limit
    public ProgramResult run(Duration timeout) throws InterruptedException {
        var name = command.getFirst();
        // A program of the same name takes other options on macOS and Windows.
        LinuxOnly.require("Running " + name);
        try {
            return Subprocess.start(builder())
                    .input(input)
                    .keeping(kept)
                    .leavingDaemons()
                    .await(timeout);
        } catch (TimeoutException e) {
            throw new ApiException(
                    500, "%s did not end within %d s".formatted(name, timeout.toSeconds()));
        } catch (IOException e) {
            throw new ApiException(500, "Cannot run " + name + ": " + e.getMessage());
        }
    }

    private ProcessBuilder builder() {
        var builder = new ProcessBuilder(new ArrayList<>(command));
        // Resolves the program in the system directories, since the daemon's own PATH may lack
        // sbin.
        find(command.getFirst()).ifPresent(program -> builder.command().set(0, program.toString()));
        if (searching) {
            builder.environment().put("PATH", SEARCHED);
        } else {
            builder.environment().remove("PATH");
        }
        builder.environment().put("LANG", "C.UTF-8");
        builder.directory(new File("/"));
        if (input.isEmpty()) {
            builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        }
        return builder;
    }
}
