package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.HealthReport.Skipped;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class CheckFormatsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final String HOSTILE = "a\"<&]]>\\\nError forged\u001b[2J\u009b\u0000\u202e";
    private static final List<Skipped> GAP =
            List.of(new Skipped(CheckCode.CLOCK_SKEW, Phrase.verbatim("m2 is silent.")));

    @TempDir Path directory;

    private static CheckResult result(List<Skipped> unchecked, Severity... severities) {
        var name = Phrase.verbatim(HOSTILE);
        var remedy =
                new Remedy(
                        Phrase.verbatim("Start it."), name, new Remedy.Step.Open(Remedy.Page.MAP));
        var findings =
                Stream.of(severities)
                        .map(one ->
                                new Finding(
                                        CheckCode.MEMBER_OFFLINE,
                                        one,
                                        HOSTILE,
                                        0,
                                        name,
                                        name,
                                        remedy,
                                        List.of()))
                        .toList();
        var exempt =
                List.of(
                        new Skipped(CheckCode.HEALING, Phrase.of("health.exempt.noHealing")),
                        new Skipped(CheckCode.CPU_MIX, Phrase.of("health.exempt.noMachines")));
        return new CheckResult(
                "prod",
                new HealthReport(
                        Instant.EPOCH,
                        findings,
                        unchecked,
                        List.of(CheckCode.POOL_FULL),
                        exempt,
                        List.of(),
                        List.of(),
                        List.of()));
    }

    @Test
    void exitsWithTheWorstThatIsKnown() {
        assertThat(result(List.of(), Severity.NOTE).status()).isZero();
        assertThat(result(GAP, Severity.WARNING).status()).isEqualTo(1);
        assertThat(result(GAP, Severity.WARNING, Severity.ERROR).status()).isEqualTo(2);
        assertThat(result(GAP, Severity.NOTE).status()).isEqualTo(3);
    }

    @Test
    void jsonHasExactlyThePromisedKeys() {
        var text = CheckJson.of(result(GAP, Severity.ERROR), ENGLISH);
        var json = Json.mapper().readTree(text);

        assertThat(text.strip()).startsWith("{\"version\":1,").doesNotContainPattern("\\p{Cc}");
        assertThat(json.propertyNames()).containsExactly("version", "findings", "unchecked");
        assertThat(json.at("/findings/0").propertyNames())
                .containsExactly("code", "severity", "subject", "message", "remedy");
        assertThat(json.at("/findings/0/severity").asString()).isEqualTo("error");
        assertThat(json.at("/findings/0/subject").asString()).isEqualTo(HOSTILE);
        assertThat(
                        json.get("unchecked")
                                .valueStream()
                                .map(one ->
                                        one.get("code").asString() + " " + one.get("applicable")))
                .containsExactly("CLOCK_SKEW true", "HEALING false");
    }

    @Test
    void junitIsWellFormedAndCountsItsCases() throws Exception {
        var xml =
                parse(
                        CheckJunit.of(
                                result(GAP, Severity.ERROR, Severity.WARNING, Severity.NOTE),
                                ENGLISH));
        var suite = (Element) xml.getElementsByTagName("testsuite").item(0);

        assertThat(Stream.of("tests", "failures", "errors", "skipped").map(suite::getAttribute))
                .containsExactly("7", "2", "1", "2");
        assertThat(
                        Stream.of("testcase", "failure", "error", "skipped")
                                .map(tag -> xml.getElementsByTagName(tag).getLength()))
                .containsExactly(7, 2, 1, 2);
    }

    @Test
    void junitIsAsciiWithOneCaseOnEachLine() {
        var report = result(GAP, Severity.NOTE).report();
        assertThat(CheckJunit.of(new CheckResult("本番", report), ENGLISH))
                .startsWith(
                        """
                        <?xml version="1.0" encoding="UTF-8"?>
                        <testsuites tests="5" failures="0" errors="1">
                          <testsuite name="pileus check &#26412;&#30058;" tests="5" failures="0" \
                        errors="1" skipped="2" timestamp="1970-01-01T00:00:00">
                        """)
                .contains("<system-out>a&quot;&lt;&amp;]]&gt;")
                .contains("\n    <testcase classname=\"pileus.check\" name=\"POOL_FULL\"/>\n")
                .endsWith("</testcase>\n  </testsuite>\n</testsuites>\n");
    }

    @Test
    void metricsEscapeTheirLabelsAndRepeatNoSample() {
        var samples =
                CheckMetrics.of(result(GAP, Severity.ERROR, Severity.ERROR))
                        .lines()
                        .filter(line -> !line.startsWith("# "))
                        .toList();

        assertThat(samples)
                .doesNotHaveDuplicates()
                .allMatch(line ->
                        line.matches(
                                "pileus_check_\\w+\\{(,?\\w+=\"([^\"\\\\\\p{Cc}]|\\\\[\"\\\\n])*\")+} \\d+"))
                .contains(
                        "pileus_check_status{cluster=\"prod\"} 2",
                        "pileus_check_findings{cluster=\"prod\",severity=\"error\"} 2",
                        "pileus_check_unchecked{cluster=\"prod\",code=\"CLOCK_SKEW\"} 1");
    }

    @Test
    void aNameCanNeitherSteerTheTerminalNorForgeALine() {
        var lines =
                CheckText.lines(result(GAP, Severity.WARNING), ENGLISH).stream()
                        .map(Printable::lines)
                        .flatMap(String::lines)
                        .toList();

        assertThat(lines)
                .noneMatch(line ->
                        line.startsWith("Error") || line.matches("(?s).*[\\p{Cc}\\u202e].*"));
        assertThat(lines.getFirst()).contains("1 warning", "1 could not run");
    }

    @Test
    void everyFormatIsValidWithoutAServer() throws Exception {
        assertThat(unreachable("text"))
                .startsWith("The cluster could not be checked. There is no server");
        var json = Json.mapper().readTree(unreachable("json"));
        assertThat(json.get("findings")).isEmpty();
        assertThat(json.get("unchecked")).hasSize(CheckCode.values().length);
        assertThat(parse(unreachable("junit")).getElementsByTagName("error").getLength())
                .isEqualTo(CheckCode.values().length);
        assertThat(unreachable("prometheus"))
                .containsPattern("pileus_check_up\\{.*} 0\n")
                .doesNotContain("pileus_check_findings");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check",
                "check --format xml",
                "check --connect",
                "check --connect a/b",
                "check --connect nobody",
                "check --fast",
                "check --connect nobody --timeout 60"
            })
    void wrongArgumentsAreNeitherFineNorAFinding(String line) {
        var result = InProcessCommand.in(directory).run(line.split(" ", -1));

        assertThat(result.status()).isEqualTo(3);
        assertThat(result.out() + result.err()).isNotBlank().doesNotContain("Exception");
    }

    private String unreachable(String format) {
        var result =
                InProcessCommand.in(directory)
                        .run(
                                "check",
                                "--connect",
                                "unix:" + directory.resolve("none"),
                                "--format",
                                format);
        assertThat(result.status()).isEqualTo(3);
        return result.out();
    }

    private static Document parse(String xml) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(xml)));
    }
}
