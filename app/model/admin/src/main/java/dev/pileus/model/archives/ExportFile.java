package dev.pileus.model.archives;

import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// The file on this computer that receives an export. Only its owner can read it, and it gets its
/// name only when it is complete.
///
/// @param replaces whether an existing file may be overwritten
public record ExportFile(Path path, boolean replaces) {
    /// Writes the archive of an export.
    public interface Content {
        /// Creates `draft`, in a private folder that may also hold other temporary files.
        void writeTo(Path draft) throws IOException;
    }

    /// Returns why an export cannot be written to a path; empty if it can. Reads the file system.
    public static Optional<Phrase> fault(Path file) {
        var folder = file.toAbsolutePath().getParent();
        if (folder == null
                || Files.isDirectory(file)
                || (Files.exists(file) && !Files.isRegularFile(file))) {
            return Optional.of(Phrase.of("exports.file.special"));
        }
        if (!Files.isDirectory(folder)) {
            return Optional.of(Phrase.of("exports.folder.none"));
        }
        return Files.isWritable(folder)
                ? Optional.empty()
                : Optional.of(Phrase.of("exports.file.denied"));
    }

    /// Blocks until the file is on the disk, or leaves none.
    ///
    /// @throws FailedException if it cannot be written, or its name is taken
    public void write(Content content) {
        var fault = fault(path);
        if (fault.isPresent()) {
            throw unwritable(fault.get());
        }
        try {
            writeAndRename(content);
        } catch (FileAlreadyExistsException taken) {
            throw new FailedException(Phrase.of("exports.file.taken", path.toString()));
        } catch (IOException failure) {
            throw unwritable(ArchiveTransfer.reason(failure));
        }
    }

    private void writeAndRename(Content content) throws IOException {
        if (!replaces && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        var folder = DurableFiles.directory(path);
        PrivateFiles.check(folder);
        // Downloads into a temporary folder: the API client overwrites its target, and a file with
        // the final name may appear meanwhile.
        var drafts = Files.createTempDirectory(folder, ".export-");
        var complete = drafts.resolve("archive");
        try {
            PrivateFiles.restrictAcl(drafts);
            content.writeTo(complete);
            if (replaces) {
                DurableFiles.rename(complete, path);
            } else {
                Files.move(complete, path);
            }
            DurableFiles.syncName(path);
        } catch (UncheckedIOException local) {
            throw Objects.requireNonNull(local.getCause());
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    private FailedException unwritable(Phrase reason) {
        return new FailedException(Phrase.of("exports.file.unwritable", path.toString(), reason));
    }
}
