package dev.pileus.cli.cloud;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cloud.preseed.CloudPreseed;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The `--preseed` option of `cloud init` and `cloud join`, which takes the set-up's answers from a
/// YAML file or standard input.
final class PreseedOption {
    private static final String STANDARD_INPUT = "-";

    @Option(
            names = "--preseed",
            arity = "0..1",
            paramLabel = "FILE",
            fallbackValue = STANDARD_INPUT,
            description = "take the answers from a YAML file (else: from standard input)")
    private @Nullable Path file;

    /// Reads the preseed; empty without the option.
    Optional<CloudPreseed> read() {
        if (file == null) {
            return Optional.empty();
        }
        try {
            if (file.toString().equals(STANDARD_INPUT)) {
                return Optional.of(CloudPreseed.read(System.in));
            }
            try (var input = Files.newInputStream(file)) {
                return Optional.of(CloudPreseed.read(input));
            }
        } catch (IOException e) {
            throw new CommandException("cannot read " + file + ": " + reason(e), e);
        }
    }

    /// Returns a readable reason for a failed file operation. For a missing file or denied access,
    /// the JDK's message is only the path.
    static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
