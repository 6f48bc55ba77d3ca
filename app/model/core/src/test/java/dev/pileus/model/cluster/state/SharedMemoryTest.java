package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Guest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedMemoryTest {
    @ParameterizedTest
    @CsvSource({"x86_64, 2048", "aarch64, 0"})
    void onlyAMachineOfX86HoldsSharedMemory(String architecture, long mebibytes) {
        var machine =
                Guest.running("vm")
                        .vm()
                        .architecture(architecture)
                        .with("limits.memory", "2GiB")
                        .instance();

        assertThat(InstanceMemory.sharedByMachines(List.of(machine), 8L << 30))
                .isEqualTo(mebibytes << 20);
    }
}
