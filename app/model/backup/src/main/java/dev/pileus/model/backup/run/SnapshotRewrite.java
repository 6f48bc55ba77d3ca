package dev.pileus.model.backup.run;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.api.yaml.YamlWriter;
import dev.pileus.base.tar.TarEntry;
import dev.pileus.base.tar.TarRewriter;
import dev.pileus.model.change.power.PauseMark;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns a stock export into one without a trace of any backup run. A temporary snapshot can take
/// the place of the live files, and `backup.yaml` is written from the index, so that both agree.
final class SnapshotRewrite {
    private static final String INDEX = "backup/index.yaml";
    private static final Pattern LIVE =
            Pattern.compile("(?s)backup/(container|virtual-machine|volume)(\\.img|/.*)?");

    /// A dependent volume has a folder that is named after its device.
    private static final Pattern DEPENDENT =
            Pattern.compile("(?s)backup/[^/]+/volume(\\.img|/.*)?");

    private static final Pattern SNAPSHOT =
            Pattern.compile(
                    "(?s)(?<parent>backup/(?:[^/]+/)??)(?:(?<kind>virtual-machine|volume)-)?snapshots/"
                            + "(?<name>[^/]+?)(?<rest>\\.img|/.*|)");

    private static final Set<String> CONFIG_FILES =
            Set.of("backup/container/backup.yaml", "backup/virtual-machine/backup.yaml");

    /// The keys that tell how the owners of the files are shifted, which a start may change.
    private static final Set<String> ID_MAPS =
            Set.of("volatile.last_state.idmap", "volatile.idmap.last");

    /// By the key of a record, that of its snapshots.
    private static final Map<String, String> SNAPSHOTS_OF =
            Map.of("container", "snapshots", "instance", "snapshots", "volume", "volume_snapshots");

    private final String moment;
    private final LostAttributes lost;
    private final Predicate<String> dropped;

    /// Whether the export has been read to its last entry.
    private boolean isRead;

    /// The folders in which the snapshot has been found.
    private final Set<String> found = new HashSet<>();

    /// The export is whole as far as it was read, but its index cannot be rewritten. Since that
    /// repeats the configuration for each snapshot, it can exceed what a [YamlReader] takes.
    static final class UnreadableIndex extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /// Prepares one rewrite.
    ///
    /// @param moment the snapshot that replaces the live files; empty to keep those
    SnapshotRewrite(String moment, LostAttributes lost) {
        this(moment, lost, StagedExports::isTemporarySnapshot);
    }

    /// Prepares a rewrite that leaves out the snapshots whose names are `dropped`.
    SnapshotRewrite(String moment, LostAttributes lost, Predicate<String> dropped) {
        this.dropped = dropped;
        this.lost = lost;
        this.moment = moment;
    }

    /// Copies a tarball. Stops reading at the live files if it does not need them.
    ///
    /// @throws IOException also if the export is cut off, is malformed or lacks the snapshot
    /// @throws UnreadableIndex if no further attempt can succeed
    void copy(InputStream export, OutputStream archive) throws IOException {
        var tar = new TarRewriter(export, archive);
        var first =
                tar.next().filter(one -> one.name().equals(INDEX)).orElseThrow(() -> lacks(INDEX));
        if (first.size() > YamlReader.LIMIT_MIB << 20) {
            throw new UnreadableIndex();
        }
        try {
            var index = YamlReader.read(tar.text(first));
            var config = index.get("config");
            if (!config.isMap()) {
                throw new UnreadableIndex();
            }
            tar.add(INDEX, YamlWriter.write(cleaned("", index, Map.of())));
            copyFiles(tar, 1 + config.get("dependent_volumes").items().size());
            var configFile = "backup/" + index.get("type").text() + "/backup.yaml";
            if (CONFIG_FILES.contains(configFile)) {
                tar.add(configFile, YamlWriter.write(cleaned("", config, Map.of())));
            }
        } catch (YamlException _) {
            throw new UnreadableIndex();
        }
        tar.finish();
        if (isRead) {
            // Reaches the checksum of the compression.
            export.transferTo(OutputStream.nullOutputStream());
        }
    }

    private void copyFiles(TarRewriter tar, int disks) throws IOException {
        boolean whole = moment.isEmpty();
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            var entry = next.get();
            var snapshot = inSnapshot(entry.name());
            if (snapshot.isPresent()) {
                copyFromSnapshot(tar, entry, snapshot.get());
            } else if (moment.isEmpty() || !isLive(entry.name())) {
                if (!CONFIG_FILES.contains(entry.name())) {
                    tar.copy();
                }
            } else {
                // Servers send the live files after the snapshots, which thus are whole.
                whole = found.size() == disks;
                if (whole && !lost.isSearching()) {
                    return;
                }
                lost.noteLive(entry.name(), tar.attributes());
            }
        }
        if (!whole) {
            throw lacks(moment);
        }
        isRead = true;
    }

    private void copyFromSnapshot(TarRewriter tar, TarEntry entry, Matcher path)
            throws IOException {
        if (path.group("name").equals(moment)) {
            found.add(path.group("parent"));
            var name = livePath(path);
            var link = entry.linkName();
            if (entry.type() == TarEntry.Type.HARD_LINK) {
                link = inSnapshot(link).map(SnapshotRewrite::livePath).orElse(link);
            }
            if (!CONFIG_FILES.contains(name)) {
                tar.copyAs(name, link, lost.ofSnapshot(name, tar.attributes()));
            }
        } else if (!dropped.test(path.group("name"))) {
            tar.copy();
        }
    }

    private static boolean isLive(String name) {
        return LIVE.matcher(name).matches() || DEPENDENT.matcher(name).matches();
    }

    private static Optional<Matcher> inSnapshot(String name) {
        return Optional.of(SNAPSHOT.matcher(name))
                .filter(path -> !LIVE.matcher(name).matches() && path.matches());
    }

    private static String livePath(Matcher path) {
        var kind = path.group("kind");
        return path.group("parent") + (kind == null ? "container" : kind) + path.group("rest");
    }

    /// Returns a part of the index without temporary snapshots and the mark of a pause.
    ///
    /// @param idMaps replace the values of these keys
    private Object cleaned(String key, YamlNode node, Map<String, YamlNode> idMaps) {
        if (node.isList()) {
            return node.items().stream()
                    .filter(one -> !key.endsWith("snapshots") || !dropped.test(name(one)))
                    .map(one -> cleaned("", one, idMaps))
                    .toList();
        }
        if (!node.isMap()) {
            return idMaps.getOrDefault(key, node);
        }
        var result = new LinkedHashMap<String, Object>();
        node.entries()
                .forEach((name, value) -> {
                    var list = value.isMap() ? SNAPSHOTS_OF.get(name) : null;
                    result.put(
                            name,
                            cleaned(
                                    name,
                                    value,
                                    list == null ? idMaps : idMapsAtMoment(node.get(list))));
                });
        result.remove(PauseMark.KEY);
        return result;
    }

    private Map<String, YamlNode> idMapsAtMoment(YamlNode snapshots) {
        var keys = new LinkedHashMap<String, YamlNode>();
        if (snapshots.isList()) {
            snapshots.items().stream()
                    .filter(one -> one.isMap() && name(one).equals(moment))
                    .forEach(one -> keys.putAll(one.get("config").entries()));
        }
        keys.keySet().retainAll(ID_MAPS);
        return keys;
    }

    private static String name(YamlNode snapshot) {
        return (snapshot.isMap() ? snapshot.get("name") : snapshot).text().replaceFirst("^.*/", "");
    }

    private static IOException lacks(String part) {
        return new StreamCorruptedException("the export lacks " + part);
    }
}
