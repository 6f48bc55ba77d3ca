package dev.pileus.domain.metrics;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// One value of a metric.
public record Sample(Metric metric, Map<String, String> labels, double value) {
    public Sample {
        labels = Map.copyOf(labels);
    }

    /// Creates a sample without labels.
    public static Sample of(Metric metric, double value) {
        return new Sample(metric, Map.of(), value);
    }

    Sample with(Map<String, String> more) {
        var all = new HashMap<>(labels);
        all.putAll(more);
        return new Sample(metric, all, value);
    }

    /// Formats the sample as a line in the Prometheus text format.
    String line(String product) {
        var pairs =
                new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label ->
                                        label.getKey() + "=\"" + escape(label.getValue()) + "\"")
                                .collect(Collectors.joining(","));
        var number = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
        return metric.fullName(product)
                + (pairs.isEmpty() ? "" : "{" + pairs + "}")
                + " "
                + number
                + "\n";
    }

    /// Escapes a label's value, since guests choose the names of their interfaces.
    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
