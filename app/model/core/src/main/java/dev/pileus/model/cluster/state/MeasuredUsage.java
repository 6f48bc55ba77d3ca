package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.time.Instant;
import java.util.Map;

/// The memory and disk space that single instances were measured to use.
public record MeasuredUsage(Map<InstanceKey, Sample> samples) {
    public MeasuredUsage {
        samples = Map.copyOf(samples);
    }

    /// The usage of one instance in bytes; 0 for what the server does not report.
    public record Sample(Instant at, long memory, long rootDisk) {
        static final Sample NONE = new Sample(Instant.EPOCH, 0, 0);
    }

    public static Sample of(ClusterImage image, Instance instance) {
        return image.observations()
                .get(MeasuredUsage.class)
                .map(all -> all.samples.get(InstanceKey.of(instance)))
                .orElse(Sample.NONE);
    }
}
