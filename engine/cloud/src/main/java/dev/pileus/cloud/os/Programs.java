package dev.pileus.cloud.os;

import dev.pileus.cloud.CloudException;
import java.time.Duration;
import java.util.List;

/// Runs programs of this computer. Tests replace it.
public interface Programs {
    /// The time limit for a program that only reads or writes a little.
    Duration USUAL_LIMIT = Duration.ofMinutes(2);

    /// Returns whether a program is installed.
    boolean has(String program);

    /// Runs a program to its end, whatever its exit status.
    ///
    /// @param input its standard input, which is the place for secrets
    /// @throws CloudException if it cannot start, exceeds the limit or the thread is interrupted;
    ///   the program is then killed
    Result run(List<String> command, String input, Duration limit);

    /// Runs a program without input, whatever its exit status.
    default Result run(String... command) {
        return run(List.of(command), "", USUAL_LIMIT);
    }

    /// Returns the output of a program that has to succeed.
    ///
    /// @throws CloudException with its error output, if it fails
    default String output(String... command) {
        return run(command).orThrow();
    }

    /// The exit status and output of a program that has ended.
    ///
    /// @param command the command line, for messages
    record Result(String command, int status, String output, String errors) {
        private static final int LONGEST_MESSAGE = 600;

        public boolean succeeded() {
            return status == 0;
        }

        /// Returns the program's standard output.
        ///
        /// @throws CloudException with the end of the error output, if the program has failed
        public String orThrow() {
            if (succeeded()) {
                return output;
            }
            var said = errors.strip();
            throw CloudException.of(
                    "os.failed",
                    command,
                    status,
                    said.substring(Math.max(0, said.length() - LONGEST_MESSAGE)));
        }
    }
}
