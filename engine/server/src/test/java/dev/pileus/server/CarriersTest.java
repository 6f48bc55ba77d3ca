package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarriersTest {
    @ParameterizedTest
    @CsvSource({"1, 2", "8, 8"})
    void aDaemonHasAtLeastTwo(int processors, int carriers) {
        var jvm =
                Command.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:ActiveProcessorCount=" + processors,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName());

        assertThat(jvm.output().lines()).contains("carriers: " + carriers);
    }

    static final class Probe {
        private Probe() {}

        public static void main(String[] arguments) throws InterruptedException {
            DaemonMain.main(new String[] {"--version"});
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            System.out.println("carriers: " + scheduler.getParallelism());
        }
    }
}
