package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Reachability.Probe;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatesTest {
    private static final Instant SINCE = Instant.parse("2026-11-20T15:41:00Z");

    private final Messages messages =
            new Messages(Language.ENGLISH, Clock.fixed(SINCE.plusSeconds(60), ZoneOffset.UTC));

    @ParameterizedTest
    @CsvSource({
        "Offline, HEARTBEAT, m2 does not answer; last seen 15:41.",
        "Evacuated, REQUEST, m2 has not answered since at least 15:41.",
        "Online, DIRECT, m2 has not answered since at least 15:41.",
    })
    void onlyAHeartbeatTellsWhenAMemberWasLastSeen(String status, Probe probe, String text) {
        var member = member(status, Reachability.silent(probe, Optional.of(SINCE)));

        assertThat(States.silence(member).map(messages::text)).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"HEARTBEAT, Online, Fully operational", "DIRECT, Online (last known), ''"})
    void anOpenPortDoesNotConfirmTheListedStatus(Probe probe, String name, String message) {
        var member = member("Online", Reachability.answers(probe));

        assertThat(messages.text(States.name(member))).isEqualTo(name);
        assertThat(messages.text(States.message(member))).isEqualTo(message);
    }

    private static MemberImage member(String status, Reachability reachability) {
        var fields = Map.of("server_name", "m2", "status", status, "message", "Fully operational");
        var listed = Json.mapper().convertValue(fields, ClusterMember.class);
        return new MemberImage(listed, Optional.empty(), List.of(), Optional.empty())
                .with(reachability);
    }
}
