package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.rolling.state.RollingRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunAnnouncerTest {
    private final FakeCluster cluster = new FakeCluster(6);
    private final FakeConsole console =
            new FakeConsole(
                    cluster, FakeConsole.request(RollingRequest.Job.REBOOT, List.of("m2", "m4")));

    @Test
    void publishesARebootBeforeItIsOrdered() {
        console.until(_ -> cluster.actions.contains("REBOOT m4"));

        var last = cluster.published.getLast();
        assertThat(last.headline(last.since()).in(FakeConsole.ENGLISH))
                .isEqualTo("m4 rebooting, 1 of 2");
        assertThat(cluster.published).doesNotHaveDuplicates();
    }

    @Test
    void reportsEachStepOnceEvenIfTheClusterRefusesTheProgress() {
        cluster.refusesProgress = true;
        console.finish();

        assertThat(cluster.reported)
                .map(event -> event.title().in(FakeConsole.ENGLISH))
                .doesNotHaveDuplicates()
                .endsWith(
                        "Rolling maintenance: m2 evacuating, 2 of 2",
                        "Rolling maintenance: m2 rebooting, 2 of 2",
                        "Reboot done: m2",
                        "Rolling maintenance: m2 restoring, 2 of 2",
                        "Rolling maintenance: m2 settling, 2 of 2",
                        "Rolling maintenance finished");
    }

    @Test
    void publishesAPauseOnceTheClusterAcceptsIt() {
        console.until(_ -> cluster.actions.contains("EVACUATE m2"));
        cluster.down.add("m3");
        cluster.refusesProgress = true;
        console.idle();
        cluster.refusesProgress = false;
        console.idle();

        assertThat(cluster.published.getLast().paused()).isTrue();
        assertThat(cluster.reported.getLast().detail())
                .isEqualTo(console.paused().reason().headline());
    }

    @Test
    void aClosedConsoleLeavesTheRunPaused() {
        console.until(_ -> cluster.actions.contains("REBOOT m4"));
        new RunMachine(console.context()).close();

        assertThat(cluster.published.getLast().paused()).isTrue();
    }
}
