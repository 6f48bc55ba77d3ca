package dev.pileus.model.backup.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An entry in the tree of a [FileIndex], in about 100 bytes: it has no path, and keeps its name as
/// the archive does. Changed only by [IndexBuilder].
final class IndexNode {
    private static final int ESCAPE = 0xdc00;
    private static final Comparator<IndexNode> BY_NAME =
            (one, other) -> Arrays.compareUnsigned(one.name, other.name);
    private static final Comparator<IndexNode> LISTED =
            Comparator.comparing((IndexNode one) -> !one.isListedFirst()).thenComparing(BY_NAME);

    final byte[] name;
    final List<IndexNode> children;
    ArchivedFile.Type type;
    Status status = Status.IMPLIED;
    String target = "";
    long size;

    /// The position in the archive of the entry that holds its data.
    int number;

    /// What many entries have in common, and therefore share.
    record Status(int mode, long uid, long gid, long modified, Set<String> attributes) {
        /// That of a folder which the archive names only in other paths.
        static final Status IMPLIED = new Status(0755, 0, 0, 0, Set.of());
    }

    IndexNode(byte[] name, ArchivedFile.Type type) {
        this.name = name;
        this.type = type;
        children = type == ArchivedFile.Type.FOLDER ? new ArrayList<>(0) : List.of();
    }

    private boolean isListedFirst() {
        return type == ArchivedFile.Type.FOLDER || type == ArchivedFile.Type.MOUNT;
    }

    /// Puts the children in order. Of several with one name, keeps the one that was added last.
    void sort() {
        var all = new ArrayList<>(children);
        all.sort(BY_NAME);
        children.clear();
        for (int i = 0; i < all.size(); i++) {
            if (i + 1 == all.size() || BY_NAME.compare(all.get(i), all.get(i + 1)) != 0) {
                children.add(all.get(i));
            }
        }
        children.sort(LISTED);
    }

    /// Finds one of the sorted children.
    Optional<IndexNode> child(byte[] wanted) {
        return Stream.of(ArchivedFile.Type.MOUNT, ArchivedFile.Type.FILE)
                .map(kind ->
                        Collections.binarySearch(children, new IndexNode(wanted, kind), LISTED))
                .filter(at -> at >= 0)
                .findFirst()
                .map(children::get);
    }

    /// Describes it as an entry of a folder; the root has the empty name in `/`.
    ArchivedFile in(String folder) {
        return new ArchivedFile(
                (folder.equals("/") ? "/" : folder + "/") + text(name),
                type,
                size,
                status.mode(),
                status.uid(),
                status.gid(),
                Instant.ofEpochSecond(status.modified()),
                target,
                status.attributes());
    }

    /// Decodes a name without loss; see [ArchivedFile#path].
    static String text(byte[] name) {
        var bytes = ByteBuffer.wrap(name);
        var text = CharBuffer.allocate(name.length);
        var decoder = UTF_8.newDecoder();
        while (decoder.decode(bytes, text, true).isError()) {
            text.put((char) (ESCAPE | (bytes.get() & 0xff)));
        }
        return text.flip().toString();
    }

    /// Reverses [#text].
    static byte[] bytes(String name) {
        var bytes = new ByteArrayOutputStream();
        name.codePoints()
                .forEach(one ->
                        bytes.writeBytes(
                                (one & ~0x7f) == (ESCAPE | 0x80)
                                        ? new byte[] {(byte) one}
                                        : Character.toString(one).getBytes(UTF_8)));
        return bytes.toByteArray();
    }
}
