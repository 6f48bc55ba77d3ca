package dev.pileus.command;

import dev.pileus.model.health.CheckFinding;
import dev.pileus.model.health.CheckId;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Formats a health report as JUnit XML. Errors and warnings are failures, a check that could not
/// run is an error, and muted findings and checks that do not apply are skipped.
final class CheckJunit {
    /// Matches what a shell on Windows would damage in redirected output.
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

    private static final String CLASS_NAME = "pileus.check";

    private final Messages messages;
    private final String className;
    private final StringBuilder cases = new StringBuilder();
    private int tests;

    private CheckJunit(Messages messages, String className) {
        this.messages = messages;
        this.className = className;
    }

    static String of(CheckResult result, Messages messages) {
        return document(List.of(result), _ -> CLASS_NAME, messages);
    }

    /// Formats one suite for each cluster. The class names differ, since readers merge test cases
    /// of the same class and name.
    static String of(List<CheckResult> results, Messages messages) {
        return document(
                results,
                cluster -> cluster.isEmpty() ? CLASS_NAME : CLASS_NAME + "." + cluster,
                messages);
    }

    private static String document(
            List<CheckResult> results, UnaryOperator<String> className, Messages messages) {
        var suites = new StringBuilder();
        int tests = 0;
        for (var result : results) {
            var writer = new CheckJunit(messages, className.apply(result.target()));
            suites.append(writer.suite(result));
            tests += writer.tests;
        }
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <testsuites %s>
        %s</testsuites>
        """
                .formatted(counts(tests, results), suites);
    }

    private static String counts(int tests, List<CheckResult> results) {
        var reports = results.stream().map(CheckResult::report).toList();
        return "tests=\"%s\" failures=\"%s\" errors=\"%s\""
                .formatted(
                        tests,
                        reports.stream()
                                .mapToInt(one ->
                                        one.count(Severity.ERROR) + one.count(Severity.WARNING))
                                .sum(),
                        reports.stream().mapToInt(one -> one.unchecked().size()).sum());
    }

    private String suite(CheckResult result) {
        var report = result.report();
        report.findings().forEach(one -> add(one.code(), one.subject(), body(one)));
        report.unchecked()
                .forEach(one ->
                        add(
                                one.code(),
                                "",
                                "<error type=\"unchecked\" message=\""
                                        + text(one.reason())
                                        + "\"/>"));
        report.passed().forEach(code -> add(code, "", ""));
        report.notApplicable().forEach(one -> add(one.code(), "", skipped(one.reason())));
        for (var muted : report.muted()) {
            var finding = muted.finding();
            var reason =
                    Phrase.of(
                            "command.check.muted",
                            finding.code(),
                            new Phrase.FullMoment(muted.until()),
                            finding.headline());
            add(finding.code(), finding.subject(), skipped(reason));
        }
        return """
          <testsuite name="%2$s" %1$s skipped="%3$s" timestamp="%4$s">
        %5$s  </testsuite>
        """
                .formatted(
                        counts(tests, List.of(result)),
                        escape(("pileus check " + result.target()).strip()),
                        report.notApplicable().size() + report.muted().size(),
                        DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                                report.checkedAt()
                                        .truncatedTo(ChronoUnit.SECONDS)
                                        .atOffset(ZoneOffset.UTC)),
                        cases);
    }

    private String body(CheckFinding finding) {
        var details = text(finding.message()) + "\n" + text(finding.remedy().advice());
        return finding.severity() == Severity.NOTE
                ? "<system-out>" + details + "</system-out>"
                : "<failure type=\"%s\" message=\"%s\">%s</failure>"
                        .formatted(finding.severity().word(), text(finding.headline()), details);
    }

    private String skipped(Phrase reason) {
        return "<skipped message=\"" + text(reason) + "\"/>";
    }

    private void add(CheckId code, String subject, String body) {
        tests++;
        cases.append("    <testcase classname=\"" + escape(className) + "\" name=\"")
                .append(escape((code + " " + subject).strip()))
                .append(body.isEmpty() ? "\"/>\n" : "\">" + body + "</testcase>\n");
    }

    private String text(Phrase phrase) {
        return escape(messages.text(phrase));
    }

    /// Escapes text for XML and replaces control characters, most of which XML forbids even as
    /// character references.
    private static String escape(String text) {
        var escaped =
                Printable.line(text)
                        .replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace("\"", "&quot;");
        return NOT_ASCII
                .matcher(escaped)
                .replaceAll(found -> "&#" + found.group().codePointAt(0) + ";");
    }
}
