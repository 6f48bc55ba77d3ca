package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.metrics.Metric;
import dev.pileus.domain.metrics.Sample;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KernelCountersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cache 0\nactive_anon 0\ntotal_cache 30\ntotal_rss 10\ntotal_active_anon 4\ntotal_active_file 5",
                "anon 10\nfile 30\nactive_anon 4\nactive_file 5"
            })
    void readsTheMemoryOfBothCgroupVersions(String stat) {
        assertThat(KernelCounters.memory(stat, 100, 40))
                .contains(
                        Sample.of(Metric.MEMORY_FREE, 60),
                        Sample.of(Metric.MEMORY_AVAILABLE, 90),
                        Sample.of(Metric.MEMORY_RSS, 10),
                        Sample.of(Metric.MEMORY_ACTIVE, 9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"user 150\nsystem 25", "user_usec 1500000\nsystem_usec 250000"})
    void readsCpuTimeInSeconds(String stat) {
        assertThat(KernelCounters.cpu(stat)).extracting(Sample::value).containsExactly(0.25, 1.5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"total_cache 30\ntotal_shmem 25", "file 30\nshmem 25"})
    void sharedMemoryIsCachedButNotAvailable(String stat) {
        assertThat(KernelCounters.memory(stat, 100, 40))
                .contains(
                        Sample.of(Metric.MEMORY_CACHED, 30),
                        Sample.of(Metric.MEMORY_SHMEM, 25),
                        Sample.of(Metric.MEMORY_AVAILABLE, 65));
    }

    @Test
    void readsTheDisksOfBothCgroupVersions() {
        var written = new Sample(Metric.DISK_WRITTEN_BYTES, Map.of("device", "sda"), 2);
        assertThat(KernelCounters.disks("8:0 rbytes=1 wbytes=2 rios=3 wios=4 dbytes=0", _ -> "sda"))
                .hasSize(4)
                .contains(written);
        assertThat(
                        KernelCounters.disks(
                                "8:0 Read 1\n8:0 Write 2\n8:0 Total 3\nTotal 3",
                                Metric.DISK_READ_BYTES,
                                Metric.DISK_WRITTEN_BYTES,
                                _ -> "sda"))
                .hasSize(2)
                .contains(written);
    }

    @Test
    void readsInterfacesAndSkipsALineThatWasCutOff() {
        var eth0 = Map.of("device", "eth0");
        assertThat(
                        KernelCounters.interfaces(
                                " face |bytes\n  eth0: 1 2 3 4 0 0 0 0 5 6 7 8 0 0 0 0\n  eth1: 1 2"))
                .hasSize(8)
                .contains(
                        new Sample(Metric.RECEIVE_DROP, eth0, 4),
                        new Sample(Metric.TRANSMIT_BYTES, eth0, 5));
    }
}
