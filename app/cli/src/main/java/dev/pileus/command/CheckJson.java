package dev.pileus.command;

import dev.pileus.api.Json;
import dev.pileus.model.health.internal.Assessment;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;

/// Formats a health report as one line of JSON. Scripts rely on this shape: a change needs a new
/// version.
final class CheckJson {
    private static final int VERSION = 1;

    /// The skip reasons which mean that the server type can never run a check. Checks skipped for
    /// other reasons had nothing to inspect, and count as passed in the JSON.
    private static final List<Phrase> BEYOND_SERVER =
            List.of(Phrase.of("health.exempt.noHealing"), Phrase.of("health.exempt.noBackups"));

    private CheckJson() {}

    static String of(CheckResult result, Messages messages) {
        var document = Json.mapper().createObjectNode().put("version", VERSION);
        var findings = document.putArray("findings");
        for (var finding : result.report().findings()) {
            findings.addObject()
                    .put("code", finding.code().name())
                    .put("severity", finding.severity().word())
                    .put("subject", finding.subject())
                    .put("message", messages.text(finding.message()))
                    .put("remedy", messages.text(finding.remedy().advice()));
        }
        var unchecked = document.putArray("unchecked");
        add(result.report().unchecked(), true, unchecked, messages);
        add(
                result.report().notApplicable().stream()
                        .filter(one -> BEYOND_SERVER.contains(one.reason()))
                        .toList(),
                false,
                unchecked,
                messages);
        // Escapes DEL and the C1 control characters, which JSON permits in strings; the values stay
        // the same.
        return Printable.line(Json.mapper().writeValueAsString(document)) + "\n";
    }

    private static void add(
            List<Assessment.Skipped> checks,
            boolean applicable,
            ArrayNode list,
            Messages messages) {
        checks.forEach(one ->
                list.addObject()
                        .put("code", one.code().name())
                        .put("reason", messages.text(one.reason()))
                        .put("applicable", applicable));
    }
}
