package dev.pileus.domain.profiles;

import dev.pileus.api.ApiException;
import dev.pileus.domain.options.IdRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Consecutive host IDs that `raw.idmap` passes into a container.
///
/// @param host the first ID on the host
/// @param inside the first ID in the container
public record IdMapping(Kind kind, long host, long inside, long count) {
    public static final String KEY = "raw.idmap";

    /// The kernel takes a map of one page, and each line splits the container's own range.
    private static final int MOST_LINES = 50;

    /// Whether user or group IDs are mapped.
    public enum Kind {
        UID,
        GID
    }

    /// Parses lines such as `both 1000 1000` and `uid 50-60 500-510`.
    ///
    /// @throws ApiException 400 for a malformed line, or an ID that is mapped twice
    public static List<IdMapping> parse(String text) {
        var lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        if (lines.size() > MOST_LINES) {
            throw new ApiException(400, "raw.idmap has more than %d lines".formatted(MOST_LINES));
        }
        var all = new LinkedHashSet<IdMapping>();
        for (var line : lines) {
            for (var mapping : parseLine(line)) {
                if (!all.contains(mapping) && all.stream().anyMatch(mapping::conflictsWith)) {
                    throw invalid(line, "an ID is mapped twice");
                }
                all.add(mapping);
            }
        }
        return List.copyOf(all);
    }

    private static List<IdMapping> parseLine(String line) {
        var words = line.split("\\s+", -1);
        if (words.length != 3) {
            throw invalid(line, "expected a type, the host's IDs and the container's IDs");
        }
        var kinds =
                switch (words[0]) {
                    case "both" -> List.of(Kind.values());
                    case "uid" -> List.of(Kind.UID);
                    case "gid" -> List.of(Kind.GID);
                    default -> throw invalid(line, "the type must be both, uid or gid");
                };
        var host = IdRange.parse(words[1]).orElseThrow(() -> invalid(line, "bad host IDs"));
        var inside = IdRange.parse(words[2]).orElseThrow(() -> invalid(line, "bad container IDs"));
        if (host.count() != inside.count()) {
            throw invalid(line, "the ranges differ in size");
        }
        return kinds.stream()
                .map(kind -> new IdMapping(kind, host.first(), inside.first(), host.count()))
                .toList();
    }

    public IdRange onHost() {
        return new IdRange(host, count);
    }

    /// Returns whether both map one ID, on the host or in the container.
    public boolean conflictsWith(IdMapping other) {
        return kind == other.kind
                && (onHost().overlaps(other.onHost())
                        || new IdRange(inside, count)
                                .overlaps(new IdRange(other.inside, other.count)));
    }

    public static Optional<String> complaint(String text) {
        try {
            parse(text);
            return Optional.empty();
        } catch (ApiException e) {
            return Optional.of(e.text());
        }
    }

    private static ApiException invalid(String line, String why) {
        return new ApiException(400, "Invalid raw.idmap line \"%s\": %s".formatted(line, why));
    }
}
