package dev.pileus.domain.instances.power;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.instances.ContainerSpec.CpuShare;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceLimitsTest {
    @ParameterizedTest
    @CsvSource({
        "'',-1,100000,100",
        "50%,-1,100000,50",
        "1600%,-1,100000,1600",
        "25ms/200ms,25000,200000,100"
    })
    void readsAPercentageAsAWeight(String allowance, long quota, long period, int weight) {
        assertThat(ResourceLimits.of(Map.of("limits.cpu.allowance", allowance), () -> 0).cpuShare())
                .isEqualTo(new CpuShare(quota, period, weight));
    }

    @ParameterizedTest
    @CsvSource({
        "1GiB,'',0",
        "1GiB,true,0",
        "1GiB,1,0",
        "1GiB,false,0",
        "50%,2KiB,2048",
        "'','',-1",
        "'',true,-1",
        "'',2KiB,-1",
        "'',false,0"
    })
    void allowsSwapBeyondTheMemoryLimitOnlyBySize(String memory, String swap, long bytes) {
        var config = Map.of("limits.memory", memory, "limits.memory.swap", swap);
        assertThat(ResourceLimits.of(config, () -> 1 << 30).swap().orElse(-1)).isEqualTo(bytes);
    }
}
