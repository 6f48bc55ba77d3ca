package dev.pileus.desktop.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.MemberImage.LoadSample;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadChartTest {
    private static LoadSample at(int second) {
        return new LoadSample(Instant.ofEpochSecond(second), 0.5);
    }

    @Test
    void leavesAGapWhereNothingWasMeasured() {
        var samples = List.of(at(0), at(15), at(975));

        assertThat(LoadChart.stretches(samples, at(980).at()))
                .containsExactly(List.of(at(0), at(15)), List.of(at(975), at(980)));
        assertThat(LoadChart.stretches(samples, at(2000).at()).getLast()).containsExactly(at(975));
    }
}
