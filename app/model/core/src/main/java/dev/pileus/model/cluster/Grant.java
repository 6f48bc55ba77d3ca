package dev.pileus.model.cluster;

import dev.pileus.client.ServerCalls.Permission;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An entitlement of an LXD identity on one entity.
///
/// @param type LXD's entity type, such as `storage_volume`
/// @param project the project that owns or is the entity; otherwise empty
/// @param name the entity's path below its collection, such as `local/volumes/custom/data`
/// @param member the location of a local volume; otherwise empty
public record Grant(String type, String project, String name, String member, String entitlement) {
    private static final Set<String> ROLES = Set.of("admin", "viewer", "operator", "user");

    /// Parses a permission; empty if its URL is malformed or its role is unknown.
    static Optional<Grant> of(Permission permission) {
        var entitlement = permission.entitlement();
        if (!ROLES.contains(entitlement) && !entitlement.matches("can_.+|.+_manager")) {
            return Optional.empty();
        }
        try {
            var url = URI.create(permission.url());
            var type = permission.entityType();
            var name = Objects.toString(url.getPath(), "").replaceFirst("^/1\\.0(/[^/]+/)?", "");
            var project = type.equals("project") ? name : parameter(url, "project");
            return Optional.of(
                    new Grant(type, project, name, parameter(url, "target"), entitlement));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static String parameter(URI url, String key) {
        return Stream.of(Objects.toString(url.getRawQuery(), "").split("&"))
                .filter(pair -> pair.startsWith(key + "="))
                .map(pair ->
                        URLDecoder.decode(pair.substring(key.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }
}
