package dev.pileus.model.instances.files;

import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.FileNames;
import dev.pileus.base.LocalFolder;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One copy of an instance's or a backup's files to this computer. Writes drafts into a private
/// folder beside the target, renames them when they are whole, and records what it skips and
/// renames.
public abstract class LocalDownload {
    private final List<String> missing = new ArrayList<>();
    private final Map<String, String> renamed = new HashMap<>();

    protected LocalDownload() {}

    /// Returns whether a path is a folder or a link to one.
    protected abstract boolean isFolder(String wanted);

    /// Announces all paths before their drafts are asked for.
    protected void prepare(List<String> wanted, Path drafts) throws IOException {}

    /// Returns the whole copy of a file or folder, within `drafts`.
    protected abstract Path draft(String wanted, Path drafts) throws IOException;

    /// Downloads to a path that the user has chosen.
    ///
    /// @param overwrite whether a file may replace a file; folders never replace or are replaced
    /// @throws FileAlreadyExistsException if the target is in the way
    public final Downloaded to(String wanted, Path target, boolean overwrite) throws IOException {
        boolean replaces = overwrite && !isFolder(wanted);
        requireFree(target, replaces);
        var drafts = Files.createTempDirectory(DurableFiles.directory(target), ".pileus-");
        try {
            prepare(List.of(wanted), drafts);
            var draft = draft(wanted, drafts);
            requireFree(target, replaces);
            if (Files.isDirectory(draft)) {
                DurableFiles.rename(draft, target);
            } else {
                DurableFiles.publish(draft, target);
            }
            return new Downloaded(target, missing, renamed);
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    /// Fails if the target exists, unless it is a file that may be replaced. A link never is: it
    /// could be `/dev/stdout`, and the file behind it would keep its old content.
    public static void requireFree(Path target, boolean overwrite) throws IOException {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                && !(overwrite && Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))) {
            throw new FileAlreadyExistsException(target.toString());
        }
    }

    /// Downloads into a folder, under the names that the files have in the instance.
    ///
    /// @throws FileAlreadyExistsException before anything is downloaded, if a name is taken
    public final Downloaded into(List<String> wanted, Path folder) throws IOException {
        var names = wanted.stream().map(LocalDownload::name).toList();
        for (var name : names) {
            var place = FileNames.child(folder, name);
            if (place.isPresent()) {
                requireFree(place.get(), false);
            }
        }
        var local = new LocalFolder(folder, names);
        var drafts = Files.createTempDirectory(folder, ".pileus-");
        try {
            prepare(wanted, drafts);
            var last = folder;
            for (var source : wanted) {
                last = local.moveIn(draft(source, drafts), name(source));
                recordName(source, last);
            }
            return new Downloaded(wanted.size() == 1 ? last : folder, missing, renamed);
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    protected final void recordMissing(String source) {
        missing.add(source);
    }

    protected final void recordName(String source, Path place) {
        if (LocalFolder.isRenamed(name(source), place)) {
            renamed.put(source, String.valueOf(place.getFileName()));
        }
    }

    /// Prepares the empty draft of a file or folder whose original is not world-readable.
    ///
    /// @throws PrivateFiles.ExposedException if the copy would be open to other users
    protected static void protect(int mode, Path draft) throws IOException {
        if ((mode & 0004) == 0) {
            PrivateFiles.protect(draft);
        }
    }

    /// Applies a mode to the local copy, so that a key stays private and a script executable. The
    /// owner can always use the copy, group and others can never write it, and it sets no ID.
    protected static void keepMode(int mode, Path copy) throws IOException {
        if (copy.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            int own = Files.isDirectory(copy) ? 0700 : 0600;
            Files.setAttribute(copy, "unix:mode", (mode & 0755) | own);
        }
    }

    protected static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
