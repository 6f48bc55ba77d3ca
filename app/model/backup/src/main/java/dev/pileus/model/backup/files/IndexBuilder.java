package dev.pileus.model.backup.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarFingerprint;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.backup.files.ArchiveLayout.Disk;
import dev.pileus.model.backup.store.BackupItem;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects the entries of an archive into the tree of its live files. As in unpacking, a later
/// entry replaces an earlier one, and no name leads through a link.
final class IndexBuilder implements ArchivePass.Visitor {
    /// How many bytes of the wanted files are kept, to spare a second pass.
    private static final int KEPT = 16 << 20;

    /// The overflow ID, shown for IDs that are not mapped in the container.
    private static final long UNMAPPED = 65534;

    private final ArchiveLayout layout;
    private final Optional<List<String>> wanted;
    private final Map<Disk, IndexNode> roots = new HashMap<>();
    private final Map<Place, IndexNode> folders = new HashMap<>();
    private final Map<IndexNode, String> hardLinks = new LinkedHashMap<>();
    private final Map<IndexNode.Status, IndexNode.Status> statuses = new HashMap<>();
    private final Map<Integer, byte[]> kept = new HashMap<>();
    private final List<String> skipped = new ArrayList<>();
    private long room = KEPT;

    private record Place(IndexNode folder, String name) {}

    /// The names of an entry below the folder of its disk.
    private record Location(Disk disk, List<String> names) {}

    /// Prepares one scan.
    ///
    /// @param wanted the path of a file or folder that will be read
    IndexBuilder(BackupItem item, Optional<String> wanted) {
        layout = new ArchiveLayout(item);
        this.wanted =
                wanted.map(path -> FileIndex.names(new String(IndexNode.bytes(path), ISO_8859_1)));
    }

    @Override
    public void visit(int number, TarFingerprint file, InputStream content) throws IOException {
        var entry = file.entry();
        var location = locate(entry.name()).orElse(null);
        if (location == null) {
            if (FileIndex.names(entry.name()).contains("..")) {
                skipped.add(IndexNode.text(entry.name().getBytes(ISO_8859_1)));
            }
            if (String.join("/", FileIndex.names(entry.name())).equals(ArchiveLayout.INDEX)) {
                layout.describe(new String(content.readNBytes(YamlReader.LIMIT_MIB << 20), UTF_8));
            }
            return;
        }
        var names = location.names();
        var node = add(location, type(entry));
        var ids = layout.ids(location.disk());
        var status =
                new IndexNode.Status(
                        file.mode(),
                        inside(ids, file.user(), true),
                        inside(ids, file.group(), false),
                        Math.clamp(
                                file.modified(),
                                Instant.MIN.getEpochSecond(),
                                Instant.MAX.getEpochSecond()),
                        Set.copyOf(file.attributes().keySet()));
        node.status = statuses.computeIfAbsent(status, same -> same);
        node.size = entry.size();
        node.number = number;
        if (node.type == ArchivedFile.Type.LINK) {
            node.target = IndexNode.text(entry.linkName().getBytes(ISO_8859_1));
        } else if (node.type == ArchivedFile.Type.SPECIAL
                && entry.type() == TarEntry.Type.HARD_LINK) {
            hardLinks.put(node, entry.linkName());
        } else if (node.type == ArchivedFile.Type.FILE
                && node.size <= room
                && wanted.filter(path -> startsWith(names, path)).isPresent()) {
            kept.put(number, content.readAllBytes());
            room -= node.size;
        }
    }

    private Optional<Location> locate(String name) {
        var names = FileIndex.names(name);
        for (var disk : layout.disks()) {
            if (startsWith(names, disk.folder()) && !names.contains("..")) {
                return Optional.of(
                        new Location(disk, names.subList(disk.folder().size(), names.size())));
            }
        }
        return Optional.empty();
    }

    private IndexNode add(Location location, ArchivedFile.Type type) {
        var node =
                roots.computeIfAbsent(
                        location.disk(), _ -> new IndexNode(new byte[0], ArchivedFile.Type.FOLDER));
        for (var names = location.names().iterator(); names.hasNext(); ) {
            var place = new Place(node, names.next());
            if (names.hasNext() || type == ArchivedFile.Type.FOLDER) {
                node =
                        folders.computeIfAbsent(
                                place, absent -> create(absent, ArchivedFile.Type.FOLDER));
            } else {
                folders.remove(place);
                node = create(place, type);
            }
        }
        return node;
    }

    private static IndexNode create(Place place, ArchivedFile.Type type) {
        var node = new IndexNode(place.name().getBytes(ISO_8859_1), type);
        place.folder().children.add(node);
        return node;
    }

    private static ArchivedFile.Type type(TarEntry entry) {
        return switch (entry.type()) {
            case FILE, SPARSE_FILE -> ArchivedFile.Type.FILE;
            case DIRECTORY -> ArchivedFile.Type.FOLDER;
            case SYMBOLIC_LINK -> ArchivedFile.Type.LINK;
            case HARD_LINK, SPECIAL -> ArchivedFile.Type.SPECIAL;
        };
    }

    private static long inside(IdMap ids, long id, boolean ofUser) {
        long inside = ids.unshift(id, ofUser);
        return inside < 0 ? UNMAPPED : inside;
    }

    private static boolean startsWith(List<String> names, List<String> first) {
        return names.size() >= first.size() && names.subList(0, first.size()).equals(first);
    }

    /// Returns the content of wanted files by [IndexNode#number], as far as there was room.
    Map<Integer, byte[]> kept() {
        return kept;
    }

    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /// Completes the tree, and returns its root; empty if the archive has no live files.
    Optional<IndexNode> finish() {
        roots.values().forEach(IndexNode::sort);
        folders.values().forEach(IndexNode::sort);
        hardLinks.forEach((link, name) ->
                locate(name)
                        .flatMap(this::find)
                        .filter(data ->
                                data.number < link.number && data.type != ArchivedFile.Type.FOLDER)
                        .ifPresent(data -> copy(data, link)));
        return Optional.ofNullable(roots.get(layout.disks().getFirst()));
    }

    private Optional<IndexNode> find(Location location) {
        var node = Optional.ofNullable(roots.get(location.disk()));
        for (var name : location.names()) {
            node = node.flatMap(folder -> folder.child(name.getBytes(ISO_8859_1)));
        }
        return node;
    }

    private static void copy(IndexNode from, IndexNode to) {
        to.type = from.type;
        to.status = from.status;
        to.target = from.target;
        to.size = from.size;
        to.number = from.number;
    }

    /// Puts the attached disks in place of what they cover, as the running container sees them.
    void attachDisks(FileIndex index) {
        var attached = new ArrayList<>(layout.disks().subList(1, layout.disks().size()));
        attached.sort(Comparator.comparingInt(disk -> FileIndex.names(disk.path()).size()));
        for (var disk : attached) {
            var files = roots.get(disk);
            index.replace(
                    disk.path(),
                    name -> {
                        var node =
                                new IndexNode(
                                        name,
                                        files == null
                                                ? ArchivedFile.Type.MOUNT
                                                : ArchivedFile.Type.FOLDER);
                        if (files == null) {
                            node.target = disk.source();
                        } else {
                            copy(files, node);
                            node.children.addAll(files.children);
                        }
                        return node;
                    });
        }
    }
}
