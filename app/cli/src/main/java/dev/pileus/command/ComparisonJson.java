package dev.pileus.command;

import dev.pileus.api.Json;
import dev.pileus.model.compare.Comparison;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.compare.HostTraits;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Formats a comparison as one line of JSON. Scripts rely on this shape: a change needs a new
/// version.
record ComparisonJson(Messages messages) {
    private static final int VERSION = 1;

    String of(Comparison comparison, List<ComparisonRow> rows, int status) {
        var document =
                document(status).put("summary", messages.text(comparison.summary().headline()));
        var groups = document.putArray("groups");
        comparison.groups().forEach(group -> addAll(groups.addArray(), group));
        var entries = document.putArray("rows");
        rows.forEach(row -> add(row, entries.addObject()));
        var hosts = document.putArray("hosts");
        new TreeMap<>(comparison.hosts().byMember())
                .forEach((member, host) -> add(member, host, hosts.addObject()));
        var gaps = document.putArray("not_compared");
        for (var gap : comparison.gaps()) {
            addAll(
                    gaps.addObject().put("reason", messages.text(gap.reason())).putArray("members"),
                    gap.members());
        }
        return document.toString();
    }

    String ofFailure(Phrase error) {
        return document(CheckResult.UNKNOWN).put("error", messages.text(error)).toString();
    }

    private void add(ComparisonRow row, ObjectNode entry) {
        entry.put("id", row.trait().id())
                .put("title", messages.text(row.trait().title()))
                .put("differs", row.differs())
                .put("matters", row.weight() == ComparisonRow.Weight.MATTERS)
                .put("follows", messages.text(row.follows()));
        addAll(entry.putArray("deviating"), row.deviating());
        var values = entry.putArray("values");
        row.byValue()
                .forEach((value, members) ->
                        addAll(
                                values.addObject().put("value", value).putArray("members"),
                                members));
    }

    private static void add(String member, HostTraits host, ObjectNode entry) {
        entry.put("member", member);
        host.listAge().ifPresent(age -> entry.put("package_lists_age_seconds", age.toSeconds()));
    }

    private static void addAll(ArrayNode array, List<String> members) {
        members.forEach(array::add);
    }

    private static ObjectNode document(int status) {
        return Json.mapper().createObjectNode().put("version", VERSION).put("status", status);
    }
}
