package dev.pileus.command;

import dev.pileus.api.Json;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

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
        addChecks(result, document, messages);
        return line(document);
    }

    static String of(FleetResult result, Messages messages) {
        var document =
                Json.mapper()
                        .createObjectNode()
                        .put("version", VERSION)
                        .put("status", result.status());
        result.error().ifPresent(reason -> document.put("error", messages.text(reason)));
        var clusters = document.putArray("clusters");
        for (var report : result.reports()) {
            var one = FleetResult.resultOf(report);
            var facts = report.summary().facts();
            var cluster =
                    clusters.addObject().put("name", one.target()).put("status", one.status());
            report.unknownSince().ifPresent(since -> cluster.put("unknown_since", seconds(since)));
            if (!facts.version().isEmpty()) {
                cluster.put("server", facts.version());
            }
            facts.members()
                    .ifPresent(count ->
                            cluster.put("members", count.total())
                                    .put("members_answering", count.answering()));
            facts.instances().ifPresent(count -> cluster.put("instances", count));
            facts.backup()
                    .ifPresent(last ->
                            cluster.put(
                                            "last_backup",
                                            last.startedAt().map(CheckJson::seconds).orElse(null))
                                    .put("last_backup_narrowed", last.narrowed()));
            addChecks(one, cluster, messages);
        }
        return line(document);
    }

    private static String seconds(Instant moment) {
        return moment.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static void addChecks(CheckResult result, ObjectNode document, Messages messages) {
        var findings = document.putArray("findings");
        var causes = result.report().causes();
        for (var finding : result.report().findings()) {
            var entry =
                    findings.addObject()
                            .put("code", finding.code().name())
                            .put("severity", finding.severity().word())
                            .put("subject", finding.subject())
                            .put("message", messages.text(finding.message()))
                            .put("remedy", messages.text(finding.remedy().advice()));
            causes.causeOf(finding)
                    .ifPresent(cause ->
                            entry.putObject("caused_by")
                                    .put("code", cause.code().name())
                                    .put("subject", cause.subject()));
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
    }

    private static String line(ObjectNode document) {
        // Escapes DEL and the C1 control characters, which JSON permits in strings; the values stay
        // the same.
        return Printable.line(Json.mapper().writeValueAsString(document)) + "\n";
    }

    private static void add(
            List<HealthReport.Skipped> checks,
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
