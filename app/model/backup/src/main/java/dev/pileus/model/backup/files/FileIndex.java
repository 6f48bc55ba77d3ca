package dev.pileus.model.backup.files;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/// The live files in the archive of a container or volume, by the paths that they have there. Links
/// are followed only within it. Thread-safe.
///
/// A method that takes a path throws a [FailedException] if the archive does not hold it. One that
/// takes `progress` blocks, reports the stored bytes read so far, and is cancelled by an exception
/// from there or by an interrupt.
public final class FileIndex {
    /// The limit of Linux on the links in one path.
    private static final int MOST_LINKS = 40;

    private final ItemArchive source;
    private final Found root;
    private final Map<Integer, byte[]> kept;
    private final List<String> skipped;
    private final Consumer<Phrase> onDamage;

    private record Found(IndexNode node, ArchivedFile file) {
        Found below(IndexNode child) {
            return new Found(child, child.in(file.path()));
        }
    }

    private FileIndex(
            ItemArchive source, IndexNode root, IndexBuilder builder, Consumer<Phrase> onDamage) {
        this.source = source;
        this.root = new Found(root, root.in("/"));
        this.kept = builder.kept();
        this.skipped = builder.skipped();
        this.onDamage = onDamage;
    }

    /// Reads an archive once.
    ///
    /// @throws FailedException unless it matches its checksum and holds files
    public static FileIndex scan(ItemArchive source, LongConsumer progress) {
        return scan(
                source,
                Optional.empty(),
                progress,
                damage -> {
                    throw new FailedException(
                            Phrase.of("extract.damaged", source.backup().id(), damage));
                });
    }

    /// Works as [#scan(ItemArchive, LongConsumer)].
    ///
    /// @param wanted a path whose files, if they are small, [#read] delivers without another pass
    /// @param onDamage called by every pass that finds damage; if it returns, what was read is used
    public static FileIndex scan(
            ItemArchive source,
            Optional<String> wanted,
            LongConsumer progress,
            Consumer<Phrase> onDamage) {
        source.refusal()
                .ifPresent(why -> {
                    throw new FailedException(why);
                });
        var builder = new IndexBuilder(source.item(), wanted);
        try {
            ArchivePass.read(source, progress, builder).ifPresent(onDamage);
        } catch (IOException unexpected) {
            throw new UncheckedIOException(unexpected);
        }
        var root =
                builder.finish()
                        .orElseThrow(() -> failure("extract.noFiles", source.item().file()));
        var index = new FileIndex(source, root, builder, onDamage);
        builder.attachDisks(index);
        return index;
    }

    public ItemArchive source() {
        return source;
    }

    /// Returns the archive's names with `..` in them, which have no place in the tree.
    public List<String> skipped() {
        return skipped;
    }

    /// Returns an entry, following the links that lead to its folder.
    public ArchivedFile find(String path) {
        return resolve(path, false).file();
    }

    /// Works as [#find], and also follows the entry itself if it is a link.
    public ArchivedFile follow(String path) {
        return resolve(path, true).file();
    }

    /// Returns a view of a folder's entries: folders first, then by name.
    public List<ArchivedFile> children(String path) {
        var folder = resolve(path + "/", true);
        return new AbstractList<>() {
            @Override
            public ArchivedFile get(int index) {
                return folder.node().children.get(index).in(folder.file().path());
            }

            @Override
            public int size() {
                return folder.node().children.size();
            }
        };
    }

    /// Returns the entry that [#find] does and all below it, each after its folder.
    public List<ArchivedFile> tree(String path) {
        var all = new ArrayList<>(List.of(resolve(path, false)));
        for (int i = 0; i < all.size(); i++) {
            var folder = all.get(i);
            folder.node().children.forEach(child -> all.add(folder.below(child)));
        }
        return all.stream().map(Found::file).toList();
    }

    /// Delivers the content of the entries of the type `FILE`, in the archive's order.
    ///
    /// @throws IOException only from the sink
    /// @throws FailedException at the end, if the archive no longer matches its checksum
    public void read(List<ArchivedFile> files, FileSink sink, LongConsumer progress)
            throws IOException {
        var wanted = new TreeMap<Integer, List<ArchivedFile>>();
        for (var file : files) {
            if (file.type() == ArchivedFile.Type.FILE) {
                int number = resolve(file.path(), false).node().number;
                wanted.computeIfAbsent(number, _ -> new ArrayList<>(1)).add(file);
            }
        }
        if (kept.keySet().containsAll(wanted.keySet())) {
            for (var one : wanted.entrySet()) {
                var content = Objects.requireNonNull(kept.get(one.getKey()));
                sink.accept(one.getValue(), new ByteArrayInputStream(content));
            }
            return;
        }
        ArchivePass.read(
                        source,
                        progress,
                        (number, _, content) -> {
                            var names = wanted.get(number);
                            if (names != null) {
                                sink.accept(names, content);
                            }
                        })
                .ifPresent(onDamage);
    }

    private Found resolve(String path, boolean followLast) {
        var found = walk(path, followLast, false).getLast();
        if (path.endsWith("/") && found.file().type() != ArchivedFile.Type.FOLDER) {
            throw failure("extract.noFolder", found.file().path());
        }
        return found;
    }

    /// Returns the entries from the root to the one that a path names.
    ///
    /// @param creating whether to add missing folders
    private List<Found> walk(String path, boolean followLast, boolean creating) {
        var trail = new ArrayList<>(List.of(root));
        var left = new ArrayDeque<>(names(path));
        // What lies above a volume's root depends on where the volume is attached.
        boolean isVolume = source.item().kind() == BackupItem.Kind.VOLUME;
        for (int links = 0; !left.isEmpty(); ) {
            var name = left.removeFirst();
            var folder = trail.getLast();
            if (folder.file().type() != ArchivedFile.Type.FOLDER) {
                throw failure("extract.noFolder", folder.file().path());
            }
            if (name.equals("..")) {
                if (trail.size() > 1) {
                    trail.removeLast();
                } else if (isVolume) {
                    throw failure("extract.outside", path);
                }
                continue;
            }
            var bytes = IndexNode.bytes(name);
            if (creating && folder.node().child(bytes).isEmpty()) {
                folder.node().children.add(new IndexNode(bytes, ArchivedFile.Type.FOLDER));
                folder.node().sort();
            }
            var next =
                    folder.below(
                            folder.node()
                                    .child(bytes)
                                    .orElseThrow(() ->
                                            failure(
                                                    "extract.missing",
                                                    path,
                                                    source.item().title(),
                                                    source.backup().id())));
            var target = next.file().target();
            if (next.file().type() == ArchivedFile.Type.MOUNT) {
                throw new FailedException(elsewhere(path, target, String.join("/", left)));
            } else if (next.file().type() != ArchivedFile.Type.LINK
                    || (left.isEmpty() && !followLast && !path.endsWith("/"))) {
                trail.add(next);
            } else if (++links > MOST_LINKS) {
                throw failure("extract.loop", path);
            } else if (isVolume && target.startsWith("/")) {
                throw failure("extract.outside", path);
            } else {
                trail.subList(target.startsWith("/") ? 1 : trail.size(), trail.size()).clear();
                names(target).reversed().forEach(left::addFirst);
            }
        }
        return trail;
    }

    /// Replaces the entry at a path before the index is used. Does nothing if the path is the root,
    /// leads through a file, or is on an attached disk already.
    void replace(String path, Function<byte[], IndexNode> byName) {
        try {
            var trail = walk(path, true, true);
            if (trail.size() > 1) {
                var folder = trail.get(trail.size() - 2).node();
                folder.children.add(byName.apply(trail.getLast().node().name));
                folder.sort();
            }
        } catch (FailedException _) {
            // The entry that is in the way answers for the path.
        }
    }

    /// Tells which disk holds a path.
    ///
    /// @param rest the path within that disk
    private static Phrase elsewhere(String path, String disk, String rest) {
        if (!disk.matches("(?s)[^/:]+/.*")) {
            return Phrase.of("extract.onHost", path, disk);
        }
        var names = names(disk + "/" + rest);
        return Phrase.of(
                "extract.onVolume",
                path,
                String.join("/", names.subList(0, 2)),
                "/" + String.join("/", names.subList(2, names.size())));
    }

    /// Splits a path, without empty names and `.`.
    static List<String> names(String path) {
        var names = new ArrayList<>(List.of(path.split("/", -1)));
        names.removeIf(name -> name.isEmpty() || name.equals("."));
        return names;
    }

    private static FailedException failure(String key, Object... arguments) {
        return new FailedException(Phrase.of(key, arguments));
    }
}
