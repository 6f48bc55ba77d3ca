package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.base.ProgramResult;
import dev.pileus.domain.Interrupts;
import dev.pileus.runtime.HostProgram;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// A program of the host that a storage driver runs.
///
/// @param debianPackage the package that provides it, for error messages
public record StorageTool(String program, String debianPackage) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration LONG_TIMEOUT = Duration.ofHours(12);

    /// Returns an error text that names the first missing program and its package; empty if all are
    /// installed.
    public static Optional<String> obstacle(StorageTool... tools) {
        return Stream.of(tools)
                .filter(tool -> HostProgram.find(tool.program).isEmpty())
                .findFirst()
                .map(tool ->
                        "the program %s is missing; install the package %s"
                                .formatted(tool.program, tool.debianPackage));
    }

    /// Runs the program and returns its standard output.
    ///
    /// @throws ApiException 500 with its standard error if it fails
    public String run(String... arguments) {
        return output(attempt(arguments));
    }

    /// Runs the program and returns its standard output, with a custom size limit for long
    /// listings.
    ///
    /// @param bytes the limit of the output
    public String runKeeping(int bytes, String... arguments) {
        return output(attempt(command(arguments).keeping(bytes), TIMEOUT));
    }

    String output(ProgramResult ended) {
        if (!ended.succeeded()) {
            throw new ApiException(500, "%s failed: %s".formatted(program, ended.errors().strip()));
        }
        return ended.output();
    }

    /// Runs the program and returns its outcome, whatever the exit code.
    ///
    /// @throws ApiException 500 if it is missing, is interrupted or takes more than ten minutes
    public ProgramResult attempt(String... arguments) {
        return attempt(command(arguments), TIMEOUT);
    }

    /// Runs the program as [#attempt] does, but for up to twelve hours, for work that grows with
    /// the size of a volume.
    public ProgramResult attemptLong(String... arguments) {
        return attempt(command(arguments), LONG_TIMEOUT);
    }

    private HostProgram command(String... arguments) {
        return HostProgram.of(Stream.concat(Stream.of(program), Stream.of(arguments)).toList());
    }

    private ProgramResult attempt(HostProgram command, Duration timeout) {
        obstacle(this)
                .ifPresent(why -> {
                    throw new ApiException(500, "Cannot use the storage pool: " + why);
                });
        return Interrupts.call(program, () -> command.run(timeout));
    }
}
