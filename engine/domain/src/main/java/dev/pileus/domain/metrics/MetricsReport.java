package dev.pileus.domain.metrics;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/// The samples that one caller may see. Reports share their samples and are written as a stream, so
/// a slow reader holds no copy of them.
public final class MetricsReport {
    private final List<Sample> samples;
    private final Predicate<Sample> visible;

    /// Creates a report of the samples that match the `visible` filter.
    ///
    /// @param samples sorted by metric
    MetricsReport(List<Sample> samples, Predicate<Sample> visible) {
        this.samples = samples;
        this.visible = visible;
    }

    /// Writes the text format of Prometheus.
    ///
    /// @param product the prefix of the names: `incus` or `lxd`
    public void writeTo(Appendable output, String product) throws IOException {
        Metric previous = null;
        for (var sample : samples) {
            if (visible.test(sample)) {
                if (sample.metric() != previous) {
                    previous = sample.metric();
                    output.append(previous.header(product));
                }
                output.append(sample.line(product));
            }
        }
        output.append("# EOF\n");
    }
}
