package dev.pileus.model.resources.stored;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberUpdate;
import dev.pileus.model.resources.SharedConfig;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Flattens objects to texts by key, such as `description`, `limits.cpu` or `devices.eth0.parent`,
/// so that all are compared alike. Each method returns a new, modifiable map.
public final class StoredValues {
    private StoredValues() {}

    /// Returns the values that differ in `after`, with an empty one for each that it lacks.
    public static Map<String, String> changed(
            Map<String, String> before, Map<String, String> after) {
        var changed = new HashMap<String, String>();
        before.keySet().forEach(key -> changed.put(key, ""));
        changed.putAll(after);
        changed.entrySet()
                .removeIf(one -> one.getValue().equals(before.getOrDefault(one.getKey(), "")));
        return changed;
    }

    public static Map<String, String> with(Map<String, String> values, String key, String value) {
        var all = new HashMap<>(values);
        all.put(key, value);
        return all;
    }

    /// Adds the items of a list whose order does not matter, each under its own key.
    public static Map<String, String> withSet(
            Map<String, String> values, String name, Collection<String> items) {
        var all = new HashMap<>(values);
        items.forEach(item -> all.put(name + "." + item, item));
        return all;
    }

    public static Map<String, String> of(SharedConfig fields) {
        var values = new HashMap<String, String>();
        fields.fields()
                .forEach((field, parts) -> {
                    var name =
                            (field.section() == SharedConfig.Section.DEVICES ? "devices." : "")
                                    + field.name();
                    parts.forEach((part, value) ->
                            values.put(part.isEmpty() ? name : name + "." + part, value));
                });
        return values;
    }

    /// Omits the database roles, which move by themselves.
    public static Map<String, String> of(MemberUpdate member) {
        var roles =
                member.roles().stream()
                        .filter(role -> !MemberRole.votes(role) && !role.equals(MemberRole.STANDBY))
                        .toList();
        var values = withSet(withSet(member.config(), "roles", roles), "groups", member.groups());
        values.put("description", member.description());
        values.put("failure_domain", member.failureDomain());
        return values;
    }

    public static Map<String, String> of(ClusterGroup group) {
        return withSet(
                with(group.config(), "description", group.description()),
                "members",
                group.members());
    }

    public static Map<String, String> of(ImageUpdate image) {
        var values = withSet(Map.of(), "profiles", image.profiles());
        image.properties().forEach((key, value) -> values.put("properties." + key, value));
        values.put("auto_update", Objects.toString(image.autoUpdate()));
        values.put("public", Objects.toString(image.isPublic()));
        if (image.expiresAt().isAfter(Instant.EPOCH)) {
            values.put("expires_at", image.expiresAt().truncatedTo(ChronoUnit.SECONDS).toString());
        }
        return values;
    }
}
