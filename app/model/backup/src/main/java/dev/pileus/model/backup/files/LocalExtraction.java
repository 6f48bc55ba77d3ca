package dev.pileus.model.backup.files;

import dev.pileus.base.LocalFolder;
import dev.pileus.base.tar.TarFiles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.instances.files.LocalDownload;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/// One copy of files and folders from an archive to this computer. They get their names only after
/// the archive has matched its checksum. A link is kept, as a relative one, only if it leads to
/// something in the same copy.
public final class LocalExtraction extends LocalDownload {
    private static final byte[] ZEROS = new byte[1 << 16];

    private final FileIndex index;
    private final LongConsumer progress;
    private final byte[] buffer = new byte[ZEROS.length];
    private final Map<String, Path> drafts = new HashMap<>();

    /// Prepares one copy.
    ///
    /// @param progress see [FileIndex]
    public LocalExtraction(FileIndex index, LongConsumer progress) {
        this.index = index;
        this.progress = progress;
    }

    @Override
    protected boolean isFolder(String wanted) {
        return index.follow(wanted).type() == ArchivedFile.Type.FOLDER;
    }

    /// Writes all drafts in one pass over the archive.
    @Override
    protected void prepare(List<String> wanted, Path folder) throws IOException {
        var copies = new ArrayList<Copy>();
        var places = new IdentityHashMap<ArchivedFile, Path>();
        var files = new ArrayList<ArchivedFile>();
        for (var path : wanted) {
            var top = index.follow(path);
            if (top.type() == ArchivedFile.Type.SPECIAL) {
                throw new FailedException(Phrase.of("extract.special", path));
            }
            var copy = new Copy(index.tree(top.path()), folder.resolve("part" + copies.size()));
            copy.create();
            copies.add(copy);
            copy.entries.forEach(one -> places.put(one, copy.places.get(one.path())));
            files.addAll(copy.entries);
            drafts.put(path, copy.top);
        }
        index.read(
                files,
                (names, content) -> write(content, names.stream().map(places::get).toList()),
                progress);
        for (var copy : copies) {
            copy.finish();
        }
    }

    @Override
    protected Path draft(String wanted, Path folder) {
        return Objects.requireNonNull(drafts.get(wanted));
    }

    /// Fills a file, with holes for its zeros, and makes the other places hard links to it.
    private void write(InputStream content, List<Path> places) throws IOException {
        try (var file = new RandomAccessFile(places.getFirst().toFile(), "rw")) {
            long size = 0;
            for (int count = 0; count >= 0; count = content.read(buffer)) {
                if (!Arrays.equals(buffer, 0, count, ZEROS, 0, count)) {
                    file.seek(size);
                    file.write(buffer, 0, count);
                }
                size += count + (content instanceof TarFiles sparse ? sparse.skipHole() : 0);
            }
            file.setLength(size);
        }
        for (var other : places.subList(1, places.size())) {
            Files.delete(other);
            try {
                Files.createLink(other, places.getFirst());
            } catch (IOException | UnsupportedOperationException _) {
                Files.copy(places.getFirst(), other);
            }
        }
    }

    /// The draft of one file or folder.
    private final class Copy {
        private final List<ArchivedFile> entries;
        private final Path top;

        /// The files and folders by their path in the archive.
        private final Map<String, Path> places = new HashMap<>();

        private final Map<String, LocalFolder> folders = new HashMap<>();

        Copy(List<ArchivedFile> entries, Path top) {
            this.entries = entries;
            this.top = top;
        }

        /// Creates the folders, and the files without content.
        void create() throws IOException {
            for (var entry : entries) {
                boolean isFolder = entry.type() == ArchivedFile.Type.FOLDER;
                if (places.isEmpty()) {
                    places.put(
                            entry.path(),
                            isFolder ? Files.createDirectory(top) : Files.createFile(top));
                } else if (isFolder || entry.type() == ArchivedFile.Type.FILE) {
                    var folder = folderOf(entry);
                    var place =
                            isFolder
                                    ? folder.createDirectory(entry.name())
                                    : folder.createFile(entry.name());
                    recordName(entry.path(), place);
                    places.put(entry.path(), place);
                }
                var created = places.get(entry.path());
                if (created != null) {
                    protect(entry.mode(), created);
                }
            }
        }

        private LocalFolder folderOf(ArchivedFile entry) {
            return folders.computeIfAbsent(
                    entry.folder(),
                    path ->
                            new LocalFolder(
                                    Objects.requireNonNull(places.get(path)),
                                    index.children(path).stream()
                                            .map(ArchivedFile::name)
                                            .toList()));
        }

        /// Adds the links last, so that nothing is written through one, and sets modes and times.
        void finish() throws IOException {
            for (var entry : entries) {
                if (!places.containsKey(entry.path())
                        && !(entry.type() == ArchivedFile.Type.LINK && link(entry))) {
                    var target = entry.target().isEmpty() ? "" : " → " + entry.target();
                    recordMissing(entry.path() + target);
                }
            }
            for (var entry : entries) {
                var place = places.get(entry.path());
                if (place != null) {
                    keepMode(entry.mode(), place);
                    Files.setLastModifiedTime(place, FileTime.from(entry.modified()));
                }
            }
        }

        /// Creates a link; returns false if it leads out of the copy or this computer refuses it.
        private boolean link(ArchivedFile entry) throws IOException {
            Path target;
            try {
                target = places.get(index.follow(entry.path()).path());
            } catch (FailedException dangling) {
                return false;
            }
            if (target == null) {
                return false;
            }
            var place = folderOf(entry).createFile(entry.name());
            Files.delete(place);
            var relative = Objects.requireNonNull(place.getParent()).relativize(target);
            try {
                Files.createSymbolicLink(
                        place, relative.toString().isEmpty() ? Path.of(".") : relative);
            } catch (IOException | UnsupportedOperationException _) {
                return false;
            }
            recordName(entry.path(), place);
            return true;
        }
    }
}
