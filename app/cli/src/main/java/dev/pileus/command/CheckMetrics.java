package dev.pileus.command;

import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats a health report in the text format of Prometheus, for the node exporter's textfile
/// collector. It is the same in every language.
final class CheckMetrics {
    private static final String PREFIX = "pileus_check_";

    /// The text of each gauge for all clusters, since its samples must stand together.
    private final Map<String, StringBuilder> gauges;

    private final String cluster;

    /// One sample of a Prometheus gauge.
    ///
    /// @param labels the formatted labels, each with a leading comma
    private record Sample(String labels, long value) {}

    private CheckMetrics(String target, Map<String, StringBuilder> gauges) {
        this.cluster = "cluster=" + quoted(target);
        this.gauges = gauges;
    }

    static String of(CheckResult result) {
        return of(List.of(result));
    }

    static String of(List<CheckResult> results) {
        var gauges = new LinkedHashMap<String, StringBuilder>();
        results.forEach(result -> new CheckMetrics(result.target(), gauges).add(result));
        return String.join("", gauges.values());
    }

    private void add(CheckResult result) {
        var report = result.report();
        gauge("status", "0 fine, 1 warnings, 2 errors, 3 could not check.", result.status());
        gauge("up", "Whether the cluster could be read.", result.isReached() ? 1 : 0);
        gauge(
                "timestamp_seconds",
                "When the cluster was checked.",
                report.checkedAt().getEpochSecond());
        // Omits the finding counts if the cluster could not be read: 0 would suggest that it is
        // healthy.
        if (result.isReached() || !report.findings().isEmpty()) {
            gauge(
                    "findings",
                    "Number of findings that are not muted.",
                    Stream.of(Severity.values())
                            .map(one ->
                                    new Sample(
                                            label("severity", one.word()),
                                            report.findings(one).size())));
            gauge("muted_findings", "Number of muted findings.", report.muted().size());
        }
        gauge(
                "finding",
                "1 for each finding that is not muted.",
                report.findings().stream()
                        .map(one ->
                                new Sample(
                                        label("code", one.code().name())
                                                + label("severity", one.severity().word())
                                                + label("subject", one.subject()),
                                        1)));
        gauge(
                "unchecked",
                "1 if a check could not run, or not for everything.",
                Stream.of(CheckCode.values())
                        .map(code ->
                                new Sample(
                                        label("code", code.name()),
                                        report.isComplete(code) ? 0 : 1)));
        gauge(
                "not_applicable",
                "1 for each check that does not apply to this server.",
                report.notApplicable().stream()
                        .map(one -> new Sample(label("code", one.code().name()), 1)));
    }

    private void gauge(String name, String help, long value) {
        gauge(name, help, Stream.of(new Sample("", value)));
    }

    /// Appends a gauge without duplicate samples, for which a collector would reject the whole
    /// file.
    private void gauge(String name, String help, Stream<Sample> samples) {
        var header = "# HELP %1$s %2$s\n# TYPE %1$s gauge\n".formatted(PREFIX + name, help);
        var text = gauges.computeIfAbsent(name, _ -> new StringBuilder(header));
        samples.distinct()
                .forEach(one ->
                        text.append(
                                PREFIX
                                        + name
                                        + "{"
                                        + cluster
                                        + one.labels()
                                        + "} "
                                        + one.value()
                                        + "\n"));
    }

    private static String label(String name, String value) {
        return "," + name + "=" + quoted(value);
    }

    private static String quoted(String value) {
        return List.of(value.split("\n", -1)).stream()
                .map(line -> Printable.line(line).replace("\\", "\\\\").replace("\"", "\\\""))
                .collect(Collectors.joining("\\n", "\"", "\""));
    }
}
