package dev.pileus.command;

import dev.pileus.model.health.internal.Assessment;
import dev.pileus.model.health.internal.CheckId;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Formats a health report as plain text. The first line is a complete summary, since monitoring
/// systems show only that line.
final class CheckText {
    private CheckText() {}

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
        for (var finding : report.findings()) {
            lines.add("");
            lines.add(
                    "%s %s: %s\n%s\n→ %s"
                            .formatted(
                                    messages.text(finding.severity().title()),
                                    finding.code(),
                                    messages.text(finding.headline()),
                                    messages.text(finding.evidence()),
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
            String key, List<Assessment.Skipped> checks, Messages messages) {
        var byReason = new LinkedHashMap<String, List<CheckId>>();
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
                                                        .map(CheckId::name)
                                                        .toList()))
                                + "\n"
                                + alike.getKey())
                .toList();
    }
}
