package dev.pileus.model.transfer;

import dev.pileus.base.Sha256;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarFingerprint;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.text.Phrase;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// The files of an export with its snapshots, as a name and a fixed number of hashes for each.
/// Neither their order nor the program that packed them matters.
final class ExportTree {
    /// What a server writes anew for each copy: its descriptions, the credentials that it makes
    /// from keys, and the directories around a root file system.
    private static final Pattern OF_SERVER =
            Pattern.compile(
                    "backup(/index\\.yaml|/[a-z-]*snapshots|/(container|virtual-machine"
                            + "|(virtual-machine-)?snapshots/[^/]+)(/backup\\.yaml|/credentials(/.*)?)?)?");

    /// A virtual disk, which a pool may round up to its unit of allocation.
    private static final Pattern DISK = Pattern.compile("backup/([a-z-]*snapshots/)?[^/]+\\.img");

    private static final Pattern IN_SNAPSHOT =
            Pattern.compile("backup/[a-z-]*snapshots/([^/]+?)(\\.img)?(/|$)");

    private static final int BUFFER = 1 << 16;
    private static final int NAMED = 5;

    private final Map<String, Inode> files = new HashMap<>();
    private boolean dangling;

    /// A file, which its hard links share.
    private static final class Inode {
        long contentHigh;
        long contentLow;
        long user;
        long group;
        int mode;
        long modified;
        long attributes;

        /// The sum of the hashes of its names; 0 if it has one name.
        long names;

        /// Whether every server exports its hard links as such.
        boolean isRegular;
    }

    private ExportTree() {}

    /// Reads a whole archive that is compressed with gzip.
    ///
    /// @param shifts gives the map that applies to an entry's name
    /// @throws IOException if it is truncated, malformed or empty
    static ExportTree ofArchive(InputStream archive, Function<String, IdMap> shifts)
            throws IOException {
        var tree = new ExportTree();
        try (var plain = new BufferedInputStream(new GZIPInputStream(archive, BUFFER), BUFFER)) {
            TarFingerprint.readAll(plain, file -> tree.add(file, shifts));
            // Reads to the end, where gzip verifies its checksum.
            plain.transferTo(OutputStream.nullOutputStream());
        }
        if (tree.files.isEmpty() || tree.dangling) {
            throw new StreamCorruptedException("the archive lacks files");
        }
        return tree;
    }

    /// Reads the export of an ISO volume, which is its plain content.
    static ExportTree ofIso(InputStream content) throws IOException {
        var digest = Sha256.newDigest();
        new DigestInputStream(content, digest).transferTo(OutputStream.nullOutputStream());
        var tree = new ExportTree();
        tree.files.put("volume.iso", withContent(ByteBuffer.wrap(digest.digest())));
        return tree;
    }

    private void add(TarFingerprint file, Function<String, IdMap> shifts) {
        var entry = file.entry();
        var name = entry.name().replaceFirst("/\\.?$", "");
        if (entry.type() != TarEntry.Type.DIRECTORY && DISK.matcher(name).matches()) {
            files.put(name, withContent(hash(file.content())));
        } else if (entry.type() == TarEntry.Type.HARD_LINK) {
            link(name, entry.linkName());
        } else if (!OF_SERVER.matcher(name).matches()) {
            files.put(name, inode(file, shifts.apply(name)));
        }
    }

    private void link(String name, String first) {
        var inode = files.get(first);
        if (inode == null) {
            dangling = true;
            return;
        }
        if (inode.isRegular) {
            inode.names =
                    (inode.names == 0 ? hash(first).getLong() : inode.names) + hash(name).getLong();
        }
        files.put(name, inode);
    }

    private static Inode inode(TarFingerprint file, IdMap shift) {
        var entry = file.entry();
        var type = entry.type() == TarEntry.Type.SPARSE_FILE ? TarEntry.Type.FILE : entry.type();
        var inode = withContent(hash(type, entry.size(), entry.linkName(), file.content()));
        inode.user = shift.unshift(file.user(), true);
        inode.group = shift.unshift(file.group(), false);
        inode.mode = file.mode();
        inode.isRegular = type == TarEntry.Type.FILE;
        inode.modified = inode.isRegular ? file.modified() : 0;
        var attributes = new TreeMap<>(file.attributes());
        // Each host labels its own files.
        attributes.remove("security.selinux");
        // Only the export of a root disk unshifts the IDs in attributes by itself.
        if (entry.name().startsWith("backup/volume")) {
            attributes.replaceAll(shift::unshift);
        }
        inode.attributes =
                hash(attributes.entrySet().stream()
                                .flatMap(one -> Stream.of(one.getKey(), one.getValue()))
                                .toArray())
                        .getLong();
        return inode;
    }

    private static Inode withContent(ByteBuffer hash) {
        var inode = new Inode();
        inode.contentHigh = hash.getLong();
        inode.contentLow = hash.getLong();
        return inode;
    }

    private static ByteBuffer hash(Object... parts) {
        var digest = Sha256.newDigest();
        for (var part : parts) {
            var text = part.toString();
            digest.update((text.length() + ":" + text).getBytes(StandardCharsets.ISO_8859_1));
        }
        return ByteBuffer.wrap(digest.digest());
    }

    /// Returns this tree without the snapshots that another one lacks.
    ExportTree withSnapshotsOf(ExportTree other) {
        var kept =
                other.files.keySet().stream().map(ExportTree::snapshot).collect(Collectors.toSet());
        var tree = new ExportTree();
        tree.files.putAll(files);
        tree.files
                .keySet()
                .removeIf(name -> !snapshot(name).isEmpty() && !kept.contains(snapshot(name)));
        return tree;
    }

    /// Returns the name of the snapshot that holds a file; empty for a present file.
    private static String snapshot(String file) {
        var path = IN_SNAPSHOT.matcher(file);
        return path.lookingAt() ? path.group(1) : "";
    }

    /// Returns a hash of the files outside the snapshots.
    String digest() {
        var digest = Sha256.newDigest();
        new TreeMap<>(files)
                .forEach((name, file) -> {
                    if (snapshot(name).isEmpty()) {
                        digest.update(
                                hash(
                                        name,
                                        file.contentHigh,
                                        file.contentLow,
                                        file.user,
                                        file.group,
                                        file.mode,
                                        file.modified,
                                        file.attributes,
                                        file.names));
                    }
                });
        return HexFormat.of().formatHex(digest.digest());
    }

    /// Names the first files in which another tree differs, and how; empty if the trees are equal.
    Optional<Phrase> differences(ExportTree other) {
        var names =
                Stream.concat(files.keySet().stream(), other.files.keySet().stream())
                        .filter(name -> !aspects(files.get(name), other.files.get(name)).isEmpty())
                        .distinct()
                        .sorted()
                        .toList();
        var parts = new ArrayList<Phrase>();
        for (var name : names.subList(0, Math.min(NAMED, names.size()))) {
            var aspects =
                    aspects(files.get(name), other.files.get(name)).stream()
                            .map(aspect -> Phrase.of("transfer.aspect." + aspect))
                            .toList();
            parts.add(
                    Phrase.of(
                            "transfer.aspect",
                            TarEntry.decode(name)
                                    .replaceFirst("^backup/", "")
                                    .replaceAll("\\p{Cc}", "?"),
                            new Phrase.Joined(", ", aspects)));
        }
        if (names.size() > NAMED) {
            parts.add(Phrase.more(names.size() - NAMED));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(new Phrase.Joined("; ", parts));
    }

    private static List<String> aspects(@Nullable Inode one, @Nullable Inode other) {
        if (one == null || other == null) {
            return List.of(one == null ? "added" : "missing");
        }
        return Stream.of(
                        one.contentHigh == other.contentHigh && one.contentLow == other.contentLow
                                ? ""
                                : "content",
                        one.names == other.names ? "" : "links",
                        one.user == other.user && one.group == other.group ? "" : "owner",
                        one.mode == other.mode ? "" : "mode",
                        one.attributes == other.attributes ? "" : "attributes",
                        // Some servers round a time to seconds, and others truncate it.
                        Math.abs(one.modified - other.modified) <= 1 ? "" : "time")
                .filter(aspect -> !aspect.isEmpty())
                .toList();
    }
}
