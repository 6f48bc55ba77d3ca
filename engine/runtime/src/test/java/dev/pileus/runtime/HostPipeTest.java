package dev.pileus.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostPipeTest {
    @Test
    void saysWhyTarWroteOnlyAPart() {
        var recorded = "tar: ./data: Wrote only 3072 of 10240 bytes";

        assertThatThrownBy(() -> HostPipe.run(List.of("sh", "-c", "echo $0 >&2; exit 2", recorded)))
                .hasMessageContaining(recorded + ": No space left, or disk quota exceeded");
    }
}
