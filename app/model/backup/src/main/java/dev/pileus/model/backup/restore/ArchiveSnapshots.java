package dev.pileus.model.backup.restore;

import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.archives.ArchiveConversion;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.backup.store.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the index of an archive says about its snapshots.
///
/// @param expired the names of those whose expiry date has passed
/// @param expiring whether a snapshot of the instance has a date that is still to come
/// @param stateful whether a snapshot holds saved memory
record ArchiveSnapshots(int count, List<String> expired, boolean expiring, boolean stateful) {
    static final ArchiveSnapshots NONE = new ArchiveSnapshots(0, List.of(), false, false);

    private static final String EXPIRY = "expires_at";

    /// Go's zero time, which servers read as no expiry.
    private static final String NEVER = "0001-01-01T00:00:00Z";

    /// Reads the start of an archive; blocks. Empty if this computer cannot unpack it.
    static Optional<ArchiveSnapshots> read(ArchiveSource file, Instant now) {
        if (file.name().endsWith(".iso")) {
            return Optional.of(NONE);
        }
        try {
            return Optional.of(of(YamlReader.read(ArchiveConversion.index(file)), now));
        } catch (StoreException unreachable) {
            throw unreachable;
        } catch (IOException | RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    static ArchiveSnapshots of(YamlNode index, Instant now) {
        var ofInstance = index.get("config").get("snapshots").items();
        return new ArchiveSnapshots(
                index.get("snapshots").items().size(),
                maps(index)
                        .filter(one -> hasExpired(one, now))
                        .map(one -> one.get("name").text().replaceFirst(".*/", ""))
                        .distinct()
                        .toList(),
                ofInstance.stream().anyMatch(one -> expiry(one).filter(now::isBefore).isPresent()),
                ofInstance.stream().anyMatch(one -> one.get("stateful").isTrue()));
    }

    /// Returns a document in which no expiry date has passed, at any depth: the products keep the
    /// snapshots of instances, volumes and dependent volumes under different keys.
    static Object unexpired(YamlNode node, Instant now) {
        if (node.isList()) {
            return node.items().stream().map(one -> unexpired(one, now)).toList();
        }
        if (!node.isMap()) {
            return node;
        }
        var result = new LinkedHashMap<String, Object>();
        node.entries().forEach((key, value) -> result.put(key, unexpired(value, now)));
        if (hasExpired(node, now)) {
            result.put(EXPIRY, NEVER);
        }
        return result;
    }

    private static Stream<YamlNode> maps(YamlNode node) {
        if (node.isMap()) {
            return Stream.concat(
                    Stream.of(node),
                    node.entries().values().stream().flatMap(ArchiveSnapshots::maps));
        }
        return node.isList()
                ? node.items().stream().flatMap(ArchiveSnapshots::maps)
                : Stream.empty();
    }

    private static boolean hasExpired(YamlNode map, Instant now) {
        return expiry(map).filter(date -> !date.isAfter(now)).isPresent();
    }

    private static Optional<Instant> expiry(YamlNode map) {
        try {
            return Optional.of(map.get(EXPIRY))
                    .filter(YamlNode::isScalar)
                    .map(date -> OffsetDateTime.parse(date.text()).toInstant())
                    .filter(Instant.EPOCH::isBefore);
        } catch (DateTimeParseException none) {
            return Optional.empty();
        }
    }
}
