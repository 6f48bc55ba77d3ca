package dev.pileus.model.hosts.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.hosts.services.ServiceAnswer.State;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The recordings are of a database on m1, m2 and m3, which m1 leads.
class OvsdbQuorumTest {
    @ParameterizedTest
    @CsvSource({
        "healthy,m1 m2 m3,m1,YES,0",
        "healthy,m1 m2 m3,m4,YES,0",
        "healthy,m2 m3,m2,YES,0",
        "healthy,m2,m2,UNKNOWN,0",
        "m3-down,m1 m2,m1,NO,1",
        "m3-down,m1 m2,m2,NO,1",
        "m3-down,m1 m2,m3,YES,1",
        "m3-down,m2,m2,UNKNOWN,0",
        "m3-down,m1,m4,UNKNOWN,1"
    })
    void countsOnlyServersThatAreSeenToWork(
            String recording, String reached, String away, State expected, int faults) {
        var replies =
                Stream.of(reached.split(" "))
                        .collect(
                                Collectors.toMap(
                                        host -> host,
                                        host ->
                                                new ScriptReply(
                                                        0,
                                                        RecordedHosts.file(
                                                                "ovn-" + recording + "-" + host
                                                                        + ".txt"))));
        var answer = new OvsdbQuorum("OVN_Northbound", replies, false).without(away);
        assertThat(answer.state()).isEqualTo(expected);
        assertThat(answer.faults()).hasSize(faults);
    }

    @Test
    void aDatabaseThatIsNotClusteredStopsWithItsHost() {
        var quorum =
                new OvsdbQuorum(
                        "OVN_Northbound",
                        Map.of("m1", new ScriptReply(2, RecordedHosts.file("ovn-standalone.txt"))),
                        true);
        assertThat(quorum.without("m1").state()).isEqualTo(State.INTERRUPTS);
        assertThat(quorum.without("m2").state()).isEqualTo(State.YES);
    }

    @Test
    void aDatabaseThatIsNotFoundIsNoYes() {
        assertThat(new OvsdbQuorum("OVN_Northbound", Map.of(), true).without("m1").state())
                .isEqualTo(State.UNKNOWN);
    }
}
