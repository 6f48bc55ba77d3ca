package dev.pileus.runtime.lxc;

import dev.pileus.domain.instances.exec.ExecService.RecordedOutput;
import dev.pileus.domain.instances.logs.LogsService.LogFolders;
import dev.pileus.domain.instances.power.HostedInstance;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;

/// Manages the log files and recorded exec output of containers in a member's state directory.
public final class HostLogs implements LogFolders, RecordedOutput {
    /// Maximum number of files in an instance's [#output] directory.
    static final int LARGEST = 100;

    /// Maximum total size in bytes of the older exec output files that are kept when a new command
    /// records its stdout and stderr.
    static final long MOST_BYTES = 64L << 20;

    private final LxcFolders folders;

    /// Creates the log store of one member.
    ///
    /// @param stateDir the member's state directory
    public HostLogs(Path stateDir) {
        folders = new LxcFolders(stateDir);
    }

    @Override
    public Path logs(HostedInstance guest) {
        return folders.logs(guest.handle());
    }

    @Override
    public Path output(HostedInstance guest) {
        return logs(guest).resolve("exec-output");
    }

    @Override
    public Path folder(HostedInstance guest) {
        try {
            var folder = Files.createDirectories(output(guest));
            try (var files = Files.list(folder)) {
                var newest =
                        files.map(Path::toFile)
                                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                                .toList();
                var count = 0;
                long bytes = 0;
                for (var file : newest) {
                    count++;
                    bytes += file.length();
                    if (count > LARGEST - 2 || bytes > MOST_BYTES) {
                        remove(file.toPath());
                    }
                }
            }
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> names(Path folder) {
        try (var files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void remove(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void empty(Path file) {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
