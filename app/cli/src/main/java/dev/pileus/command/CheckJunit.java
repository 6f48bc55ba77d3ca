package dev.pileus.command;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// Formats a health report as JUnit XML. Errors and warnings are failures, a check that could not
/// run is an error, and muted findings and checks that do not apply are skipped.
final class CheckJunit {
    /// Matches what a shell on Windows would damage in redirected output.
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

    private static final String CLASS_NAME = "pileus.check";

    private final XMLStreamWriter xml;
    private final Messages messages;

    private CheckJunit(XMLStreamWriter xml, Messages messages) {
        this.xml = xml;
        this.messages = messages;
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
        var text = new StringWriter();
        try {
            var xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            new CheckJunit(xml, messages).suites(results, className);
            xml.flush();
        } catch (XMLStreamException malformed) {
            throw new IllegalStateException(malformed);
        }
        return NOT_ASCII
                .matcher(text.toString())
                .replaceAll(found -> "&#" + found.group().codePointAt(0) + ";");
    }

    private void suites(List<CheckResult> results, UnaryOperator<String> className)
            throws XMLStreamException {
        xml.writeStartDocument("UTF-8", "1.0");
        xml.writeCharacters("\n");
        xml.writeStartElement("testsuites");
        counts(results);
        for (var result : results) {
            suite(result, className.apply(result.target()));
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
        xml.writeCharacters("\n");
    }

    private void counts(List<CheckResult> results) throws XMLStreamException {
        int tests = 0;
        int failures = 0;
        int errors = 0;
        for (var result : results) {
            var report = result.report();
            tests += report.findings().size() + report.unchecked().size() + report.passed().size();
            tests += skippedCount(result);
            failures +=
                    report.findings(Severity.ERROR).size()
                            + report.findings(Severity.WARNING).size();
            errors += report.unchecked().size();
        }
        attribute("tests", tests);
        attribute("failures", failures);
        attribute("errors", errors);
    }

    private static int skippedCount(CheckResult result) {
        return result.report().notApplicable().size() + result.report().muted().size();
    }

    private void suite(CheckResult result, String className) throws XMLStreamException {
        var checkedAt = result.report().checkedAt().truncatedTo(ChronoUnit.SECONDS);
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testsuite");
        attribute("name", ("pileus check " + result.target()).strip());
        counts(List.of(result));
        attribute("skipped", skippedCount(result));
        attribute(
                "timestamp",
                DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(checkedAt.atOffset(ZoneOffset.UTC)));
        cases(result, className);
        xml.writeCharacters("\n  ");
        xml.writeEndElement();
    }

    private void cases(CheckResult result, String className) throws XMLStreamException {
        var report = result.report();
        for (var finding : report.findings()) {
            startCase(className, finding.code(), finding.subject());
            body(finding);
            xml.writeEndElement();
        }
        for (var check : report.unchecked()) {
            startCase(className, check.code(), "");
            xml.writeEmptyElement("error");
            attribute("type", "unchecked");
            attribute("message", messages.text(check.reason()));
            xml.writeEndElement();
        }
        for (var code : report.passed()) {
            xml.writeCharacters("\n    ");
            xml.writeEmptyElement("testcase");
            caseName(className, code, "");
        }
        for (var check : report.notApplicable()) {
            startCase(className, check.code(), "");
            endSkipped(check.reason());
        }
        for (var muted : report.muted()) {
            var finding = muted.finding();
            startCase(className, finding.code(), finding.subject());
            endSkipped(
                    Phrase.of(
                            "command.check.muted",
                            finding.code(),
                            new Phrase.FullMoment(muted.until()),
                            finding.headline()));
        }
    }

    private void startCase(String className, CheckCode code, String subject)
            throws XMLStreamException {
        xml.writeCharacters("\n    ");
        xml.writeStartElement("testcase");
        caseName(className, code, subject);
    }

    private void caseName(String className, CheckCode code, String subject)
            throws XMLStreamException {
        attribute("classname", className);
        attribute("name", (code + " " + subject).strip());
    }

    private void body(Finding finding) throws XMLStreamException {
        if (finding.severity() == Severity.NOTE) {
            xml.writeStartElement("system-out");
        } else {
            xml.writeStartElement("failure");
            attribute("type", finding.severity().word());
            attribute("message", messages.text(finding.headline()));
        }
        line(finding.message());
        xml.writeCharacters("\n");
        line(finding.remedy().advice());
        xml.writeEndElement();
    }

    private void endSkipped(Phrase reason) throws XMLStreamException {
        xml.writeEmptyElement("skipped");
        attribute("message", messages.text(reason));
        xml.writeEndElement();
    }

    /// Replaces control characters, most of which XML forbids even as character references.
    private void attribute(String name, Object value) throws XMLStreamException {
        xml.writeAttribute(name, Printable.line(value.toString()));
    }

    /// Writes text as it would stand in an attribute; the writer itself leaves quotes unescaped.
    private void line(Phrase phrase) throws XMLStreamException {
        var parts = Printable.line(messages.text(phrase)).split("\"", -1);
        xml.writeCharacters(parts[0]);
        for (int index = 1; index < parts.length; index++) {
            xml.writeEntityRef("quot");
            xml.writeCharacters(parts[index]);
        }
    }
}
