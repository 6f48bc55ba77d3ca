package dev.pileus.model.cluster.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.InstanceKey;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The recorded container has written 32 MiB to a tmpfs, and 64 MiB to its disk. Its processes and
/// the kernel take up to 4 MiB more.
class HeldMemoryTest {
    @ParameterizedTest
    @ValueSource(strings = {"incus-6.0.4", "incus-7.0.2-cgroup2", "lxd-5.0.2", "pileus"})
    void countsTmpfsButNotThePageCache(String server) throws IOException {
        assertThat(parse(server).get(new InstanceKey("default", "c1")))
                .isBetween(32L << 20, 36L << 20);
    }

    @Test
    void incus7MeasuresNothingUnderCgroupV1() throws IOException {
        assertThat(parse("incus-7.0.2")).isEmpty();
    }

    private Map<InstanceKey, Long> parse(String server) throws IOException {
        try (var in = getClass().getResourceAsStream("/memory/" + server + "-metrics.txt")) {
            return HeldMemory.parse(new String(in.readAllBytes(), UTF_8));
        }
    }
}
