package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.ShutdownRecord.Stage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemberStandingTest {
    @Test
    void onlyTheHostsOfAShutdownAreNotMissing() {
        var image = shutdown(Stage.OFF);

        assertThat(MemberStanding.missing(image)).containsExactly("m3");
        assertThat(MemberStanding.of(image.member("m2").orElseThrow(), OwnWork.of(image)).tone())
                .isEqualTo(Tone.NEUTRAL);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOPPING", "STARTING"})
    void aMemberInServiceIsMissingBeforeAndAfterThePowerOff(Stage stage) {
        assertThat(MemberStanding.missing(shutdown(stage))).containsExactly("m2", "m3");
    }

    /// Returns a cluster in which m2 and m3 are silent, and whose shutdown has left out m3.
    private static ClusterImage shutdown(Stage stage) {
        var job =
                new WorkRecord(
                        "0000000a",
                        WorkClaim.ofAll(WorkClaim.Kind.SHUTDOWN),
                        new ConsoleProcess("ann@laptop", 1),
                        "",
                        Instant.EPOCH,
                        Instant.EPOCH);
        var hosts =
                Stream.of("m1", "m2").map(name -> new ShutdownRecord.Host(name, "", true, false));
        var record = ShutdownRecord.of(job).withHosts(hosts.toList()).at(stage);
        return Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                .silent("m2")
                .silent("m3")
                .image()
                .withObservation(new WorkRecords(List.of(), Optional.of(record)));
    }
}
