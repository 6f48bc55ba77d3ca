package dev.pileus.cli.cloud;

import dev.pileus.base.DurableFiles;
import dev.pileus.cli.base.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A file with the names of the servers that this member has begun, but not finished, adding to the
/// cluster. The cluster lists a server as soon as it has joined, so without this file a repeated
/// `cloud init --preseed` could not tell that its disks are still to be set up.
record PendingAddition(Path file) {
    private static final String VERSION = "version 1";

    List<String> names() {
        try {
            var lines = Files.readAllLines(file);
            if (lines.isEmpty() || !lines.getFirst().equals(VERSION)) {
                throw new CommandException(file + " is damaged, or from a later version");
            }
            return lines.subList(1, lines.size());
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Records in the file that adding the named servers has begun.
    void begin(List<String> names) {
        store(Stream.concat(names().stream(), names.stream()).distinct().toList());
    }

    /// Removes the named servers from the file once they are completely added.
    void finish(List<String> names) {
        store(names().stream().filter(name -> !names.contains(name)).toList());
    }

    private void store(List<String> names) {
        try {
            if (names.isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                DurableFiles.writePrivate(file, VERSION + "\n" + String.join("\n", names) + "\n");
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private CommandException failure(IOException cause) {
        return new CommandException(
                "cannot use " + file + ": " + PreseedOption.reason(cause), cause);
    }
}
