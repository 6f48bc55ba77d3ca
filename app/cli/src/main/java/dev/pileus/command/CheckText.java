package dev.pileus.command;

import dev.pileus.model.fleet.FleetColumn;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Formats a health report as plain text. The first line is a complete summary, since monitoring
/// systems show only that line.
final class CheckText {
    private CheckText() {}

    /// Formats the summary, a line for each cluster, and then each cluster's report.
    static List<String> lines(FleetResult result, Messages messages) {
        var lines = new ArrayList<>(List.of(messages.text(result.headline())));
        var details = new ArrayList<String>();
        for (var report : result.reports()) {
            var row = report.summary();
            lines.add(
                    Printable.line(
                            row.entry().name() + ": " + messages.text(row.finding().headline())));
            details.add("");
            details.add("== " + Printable.line(row.entry().name()) + " ==");
            for (var column : FleetColumn.values()) {
                column.of(row)
                        .ifPresent(value ->
                                details.add(
                                        Printable.line(
                                                messages.text(column.title())
                                                        + ": "
                                                        + messages.text(value))));
            }
            details.addAll(lines(FleetResult.resultOf(report), messages));
        }
        lines.addAll(details);
        return lines;
    }

    static List<String> lines(CheckResult result, Messages messages) {
        var report = result.report();
        var lines = new ArrayList<String>();
        if (!result.isReached() && report.findings().isEmpty()) {
            lines.add(
                    messages.text(
                            "command.check.failed",
                            messages.text(report.unchecked().getFirst().reason())));
            return lines;
        }
        lines.add(messages.text(report.headline()) + " " + messages.text(report.tally()));
        var causes = report.causes();
        for (var finding : causes.independent()) {
            lines.add("");
            lines.add(
                    "%s %s: %s\n%s\n→ %s"
                            .formatted(
                                    messages.text(finding.severity().title()),
                                    finding.code(),
                                    messages.text(finding.headline()),
                                    messages.text(causes.evidence(finding)),
                                    messages.text(finding.remedy().advice())));
        }
        var rest =
                new ArrayList<>(skipped("command.check.unchecked", report.unchecked(), messages));
        rest.addAll(skipped("command.check.notApplicable", report.notApplicable(), messages));
        for (var muted : report.muted()) {
            rest.add(
                    messages.text(
                            "command.check.muted",
                            muted.finding().code(),
                            messages.moments().full(muted.until()),
                            messages.text(muted.finding().headline())));
        }
        if (!rest.isEmpty()) {
            lines.add("");
            lines.addAll(rest);
        }
        return lines;
    }

    /// Formats the skipped checks, with one entry for each distinct reason.
    private static List<String> skipped(
            String key, List<HealthReport.Skipped> checks, Messages messages) {
        var byReason = new LinkedHashMap<String, List<CheckCode>>();
        checks.forEach(one ->
                byReason.computeIfAbsent(messages.text(one.reason()), _ -> new ArrayList<>())
                        .add(one.code()));
        return byReason.entrySet().stream()
                .map(alike ->
                        messages.text(
                                        key,
                                        String.join(
                                                ", ",
                                                alike.getValue().stream()
                                                        .map(CheckCode::name)
                                                        .toList()))
                                + "\n"
                                + alike.getKey())
                .toList();
    }
}
