package dev.pileus.model.cluster.ties;

import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A custom volume on one member, as its pool lists it among its users.
public record LocalVolume(String project, String name, String member) {
    private static final String CUSTOM = "/volumes/custom/";

    public static List<LocalVolume> in(StoragePool pool) {
        return pool.usedBy().stream()
                .filter(url -> url.contains(CUSTOM))
                .flatMap(url -> parse(url).stream())
                .filter(volume -> !volume.name().contains("/"))
                .toList();
    }

    private static Optional<LocalVolume> parse(String url) {
        try {
            var uri = URI.create(url);
            var name = String.valueOf(uri.getPath()).replaceFirst(".*" + CUSTOM, "");
            return parameter(uri, "target=")
                    .map(member ->
                            new LocalVolume(
                                    parameter(uri, "project=").orElse(Project.DEFAULT),
                                    name,
                                    member));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<String> parameter(URI uri, String prefix) {
        return Stream.of(Objects.requireNonNullElse(uri.getQuery(), "").split("&", -1))
                .filter(pair -> pair.startsWith(prefix))
                .map(pair -> pair.substring(prefix.length()))
                .findFirst();
    }
}
