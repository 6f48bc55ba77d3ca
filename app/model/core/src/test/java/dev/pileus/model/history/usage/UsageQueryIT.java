package dev.pileus.model.history.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealPrometheus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Prometheus evaluates the query over series whose rates are known.
@RealPrometheus
class UsageQueryIT {
    /// The written bytes are reset by a restart. The last three series are not the instance's.
    private static final String CASE =
            """
            tests:
              - interval: 1m
                input_series:
                  - {series: 'P_cpu_seconds_total{WEB,mode="user"}', values: 0+30x10}
                  - {series: 'P_cpu_seconds_total{WEB,mode="idle"}', values: 0+30x10}
                  - {series: 'P_memory_MemTotal_bytes{WEB}', values: 1000+0x10}
                  - {series: 'P_memory_MemFree_bytes{WEB}', values: 300+0x10}
                  - {series: 'P_memory_Cached_bytes{WEB}', values: 200+0x10}
                  - {series: 'P_disk_read_bytes_total{WEB,device="sda"}', values: 0+60x10}
                  - {series: 'P_disk_read_bytes_total{WEB,device="sdb"}', values: 0+60x10}
                  - {series: 'P_disk_written_bytes_total{WEB}', values: 0+180x7 180+180x2}
                  - {series: 'P_network_receive_bytes_total{WEB}', values: 0+240x10}
                  - {series: 'P_network_transmit_bytes_total{WEB}', values: 0+300x10}
                  - {series: 'P_network_transmit_bytes_total{WEB,device="lo"}', values: 0+9x10}
                  - {series: 'P_cpu_seconds_total{job="b",instance="m1:1",KEY}', values: 0+9x10}
                  - {series: 'P_cpu_seconds_total{job="a",instance="m11:1",KEY}', values: 0+9x10}
                  - {series: 'P_cpu_seconds_total{job="a",instance="m1:1"}', values: 0+9x10}
                promql_expr_test:
                  - expr: QUERY
                    eval_time: 10m
                    exp_samples:
                      - {labels: '{figure="CPU"}', value: 0.5}
                      - {labels: '{figure="MEMORY"}', value: 500}
                      - {labels: '{figure="READ"}', value: 2}
                      - {labels: '{figure="WRITTEN"}', value: 3}
                      - {labels: '{figure="RECEIVED"}', value: 4}
                      - {labels: '{figure="SENT"}', value: 5}
            """;

    private static final String MACHINE =
            """
            tests:
              - interval: 1m
                input_series:
                  - {series: 'P_memory_MemTotal_bytes{WEB}', values: 1000+0x10}
                  - {series: 'P_memory_MemFree_bytes{WEB}', values: 300+0x10}
                  - {series: 'P_memory_Cached_bytes{WEB}', values: 200+0x10}
                  - {series: 'P_memory_Shmem_bytes{WEB}', values: 150+0x10}
                  - {series: 'P_disk_read_bytes_total{WEB,device="sda"}', values: 0+60x10}
                  - {series: 'P_disk_read_bytes_total{WEB,device="sda2"}', values: 0+60x10}
                  - {series: 'P_disk_read_bytes_total{WEB,device="dm-0"}', values: 0+60x10}
                promql_expr_test:
                  - expr: QUERY
                    eval_time: 10m
                    exp_samples:
                      - {labels: '{figure="MEMORY"}', value: 650}
                      - {labels: '{figure="READ"}', value: 1}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"incus", "lxd"})
    void countsOnlyTheInstanceOfThisCluster(String prefix, @TempDir Path folder)
            throws IOException {
        assertHolds(CASE, prefix, folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"incus", "lxd"})
    void countsSharedMemoryAndOnlyTheWholeDisksOfAMachine(String prefix, @TempDir Path folder)
            throws IOException {
        assertHolds(MACHINE.replace("WEB", "WEB,type=\"virtual-machine\""), prefix, folder);
    }

    private static void assertHolds(String test, String prefix, Path folder) throws IOException {
        var query =
                UsageQuery.usage(
                        Scene.of(Software.INCUS_NEWEST, "m1", "m2").image(),
                        "a",
                        new Entity.Instance("default", "web"),
                        UsageRange.DAY);
        var text =
                test.replace("P_", prefix + "_")
                        .replace("WEB", "job=\"a\",instance=\"m1.example.net:8444\",KEY")
                        .replace("KEY", "project=\"default\",name=\"web\"")
                        .replace("QUERY", UsageQuery.quoted(query));
        var file = Files.writeString(folder.resolve("case.yml"), text);

        assertThat(Command.of("promtool", "test", "rules", file.toString()).output())
                .contains("SUCCESS");
    }
}
