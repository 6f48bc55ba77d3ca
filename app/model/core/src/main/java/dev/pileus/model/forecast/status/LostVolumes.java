package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the custom volumes and buckets that only one member stores. They are read from the pools'
/// `used_by`, whose URLs name that member as their target.
final class LostVolumes {
    private static final int NAMED = 4;
    private static final Pattern URL =
            Pattern.compile(
                    "/1\\.0/storage-pools/[^/]+/(?:volumes/custom|buckets)/([^/?]+)\\?(?:.*&)?target=([^&]+).*");

    private LostVolumes() {}

    /// Says which volumes are lost with the disks of some members; empty if there are none.
    static Optional<Phrase> describe(ClusterImage image, Collection<String> members) {
        var names =
                image.definitions().pools().stream()
                        .filter(pool -> !image.capabilities().storage().isShared(pool))
                        .flatMap(pool ->
                                pool.usedBy().stream()
                                        .map(URL::matcher)
                                        .filter(url ->
                                                url.matches()
                                                        && members.contains(decoded(url.group(2))))
                                        .map(url -> pool.name() + "/" + decoded(url.group(1))))
                        .sorted()
                        .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "status.fails.volumes",
                                Phrase.firstOf(names, NAMED, ", "),
                                names.size()));
    }

    private static String decoded(String part) {
        try {
            return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException unescaped) {
            return part;
        }
    }
}
