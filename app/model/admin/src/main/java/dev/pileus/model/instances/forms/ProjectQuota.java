package dev.pileus.model.instances.forms;

import dev.pileus.client.ServerApi;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;

/// A limit of a project with its use, which for processors, memory and disks is the sum of the
/// limits of its instances and volumes.
///
/// @param key the configuration key of the limit
/// @param limit negative if there is none
public record ProjectQuota(String key, long used, long limit) {
    /// Reads the quotas in the order of the form; blocks.
    public static List<ProjectQuota> read(ServerApi server, String project) {
        var order = CommonKey.of(FormTarget.Scope.PROJECT).stream().map(CommonKey::name).toList();
        return server.collections()
                .get(List.of("projects", project, "state"), "", JsonNode.class)
                .value()
                .path("resources")
                .propertyStream()
                .map(entry ->
                        new ProjectQuota(
                                "limits." + entry.getKey().replaceFirst("^disk\\.", "disk.pool."),
                                number(entry.getValue(), "Usage"),
                                number(entry.getValue(), "Limit")))
                .sorted(
                        Comparator.comparingInt(quota ->
                                order.contains(quota.key)
                                        ? order.indexOf(quota.key)
                                        : order.size()))
                .toList();
    }

    /// Reads a field in either of the spellings that servers use.
    private static long number(JsonNode resource, String name) {
        return resource.path(resource.has(name) ? name : name.toLowerCase(Locale.ROOT)).asLong(-1);
    }

    /// Returns the used fraction; empty without a limit.
    public OptionalDouble share() {
        return limit < 0 || used < 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(used >= limit ? 1 : (double) used / limit);
    }

    public Phrase text() {
        return limit < 0
                ? Phrase.of("forms.quota.unlimited", amount(used))
                : Phrase.of("forms.quota.used", amount(used), amount(limit));
    }

    private Object amount(long value) {
        if (value < 0) {
            return "?";
        }
        return key.matches("limits\\.(memory|disk.*)") ? new Phrase.Bytes(value) : value;
    }
}
