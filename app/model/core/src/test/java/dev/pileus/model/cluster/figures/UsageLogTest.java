package dev.pileus.model.cluster.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceState;
import dev.pileus.api.InstanceState.Counters;
import dev.pileus.api.InstanceState.Interface;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.live.InstanceStateWatch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageLogTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final UsageLog log = new UsageLog(() -> now);

    @Test
    void turnsCountersIntoRates() {
        read(0, state(7, 10, Map.of("eth0", card("veth1", 1000, 50))));
        assertThat(current().values()).containsOnlyKeys(Figure.MEMORY);

        read(4, state(7, 16, Map.of("eth0", card("veth1", 9000, 450))));

        assertThat(current().values())
                .isEqualTo(
                        Map.of(
                                Figure.CPU,
                                1.5,
                                Figure.MEMORY,
                                4096.0,
                                Figure.RECEIVED,
                                2000.0,
                                Figure.SENT,
                                100.0));
    }

    @Test
    void countsTrafficOnceDespiteABridgeInTheInstance() {
        read(0, state(7, 1, Map.of("eth0", card("veth1", 0, 0), "docker0", card("", 0, 0))));
        read(2, state(7, 1, Map.of("eth0", card("veth1", 200, 0), "docker0", card("", 200, 0))));

        assertThat(current().of(Figure.RECEIVED)).hasValue(100);
    }

    @Test
    void computesNoRateAcrossARestartAFailureOrALongPause() {
        read(0, state(7, 10, Map.of()));
        read(3, state(8, 20, Map.of()));
        assertThat(current().of(Figure.CPU)).as("another pid").isEmpty();
        read(3, state(8, 5, Map.of()));
        assertThat(current().of(Figure.CPU)).as("a counter that fell").isEmpty();
        read(61, state(8, 50, Map.of()));
        assertThat(current().of(Figure.CPU)).as("a pause").isEmpty();
        now = now.plusSeconds(3);
        log.add(new InstanceStateWatch.Reading(WEB, Optional.empty(), now));
        assertThat(current().values()).as("a failure").isEmpty();
        read(3, state(8, 60, Map.of()));
        assertThat(current().of(Figure.CPU)).as("after the failure").isEmpty();
        read(4, state(8, 61, Map.of()));
        assertThat(current().of(Figure.CPU)).hasValue(0.25);
    }

    @Test
    void showsNoOldFigureAsCurrent() {
        read(0, state(7, 10, Map.of()));
        now = now.plusSeconds(61);

        assertThat(log.current(WEB)).isEmpty();
        assertThat(log.samples(WEB)).hasSize(1);
    }

    @Test
    void keepsFifteenMinutes() {
        for (int step = 0; step < 100; step++) {
            read(30, state(7, step + 1, Map.of()));
        }

        assertThat(log.samples(WEB).getFirst().at()).isEqualTo(now.minus(Duration.ofMinutes(15)));
    }

    @Test
    void beginsAgainWhenTheClockIsSetBack() {
        read(0, state(7, 10, Map.of()));
        read(-3600, state(7, 11, Map.of()));

        assertThat(log.samples(WEB))
                .containsExactly(new UsageSample(now, Map.of(Figure.MEMORY, 4096.0)));
    }

    @Test
    void drawsGapsAsGapsBelowARoundScale() {
        read(0, state(7, 10, Map.of()));
        read(10, state(7, 13, Map.of()));
        read(10, state(7, 20, Map.of()));
        read(90, state(7, 21, Map.of()));
        read(10, state(7, 22, Map.of()));
        var samples = log.samples(WEB);
        var span = UsageCurves.span(samples, now);

        var curves = UsageCurves.of(List.of(Figure.CPU), samples, span, now);

        assertThat(span).hasMinutes(2);
        assertThat(curves.top()).isEqualTo(1);
        assertThat(curves.lines().get(Figure.CPU))
                .containsExactly(
                        List.of(
                                new UsageCurves.Point(10 / 120.0, 0.3),
                                new UsageCurves.Point(20 / 120.0, 0.7)),
                        List.of(new UsageCurves.Point(1, 0.1)));
        assertThat(
                        UsageCurves.of(List.of(Figure.MEMORY), samples, span, now)
                                .lines()
                                .get(Figure.MEMORY))
                .hasSize(2);
        assertThat(UsageCurves.of(List.of(Figure.DISK), samples, span, now).lines()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "PROCESSORS,0,0.1",
        "PROCESSORS,0.11,0.5",
        "PROCESSORS,2.1,4",
        "BYTES,0,1024",
        "BYTES,3000000,4194304"
    })
    void choosesARoundScale(Figure.Unit unit, double peak, double top) {
        assertThat(unit.scale(peak)).isEqualTo(top);
    }

    private UsageSample current() {
        return log.current(WEB).orElseThrow();
    }

    private void read(int secondsLater, InstanceState state) {
        now = now.plusSeconds(secondsLater);
        log.add(new InstanceStateWatch.Reading(WEB, Optional.of(state), now));
    }

    private static InstanceState state(long pid, long cpuSeconds, Map<String, Interface> network) {
        return new InstanceState(
                "Running",
                StatusCode.RUNNING,
                Map.of("root", new InstanceState.Disk(-1, 0)),
                new InstanceState.Memory(4096, 0, 0, 0, 0),
                new InstanceState.Cpu(cpuSeconds * 1_000_000_000, 0),
                network,
                pid,
                1,
                Instant.EPOCH);
    }

    private static Interface card(String hostName, long received, long sent) {
        return new Interface(
                List.of(),
                new Counters(received, sent, 0, 0, 0, 0, 0, 0),
                "",
                hostName,
                1500,
                "up",
                "broadcast");
    }
}
