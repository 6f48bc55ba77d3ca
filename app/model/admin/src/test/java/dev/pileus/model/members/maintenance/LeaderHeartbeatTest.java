package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderHeartbeatTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration PERIOD = Duration.ofSeconds(22);
    private static final String M3 = "/1.0/cluster/members/m3";

    /// The leader is m1.
    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3").status("Evacuated", "m3");

    @Test
    void aResolvedWarningCountsUntilItsRoundIsStored() {
        assertThat(read(warning("resolved", "m1", M3, "", 21)).missed()).isPresent();
        assertHeard(warning("resolved", "m1", M3, "", 22));
    }

    @Test
    void findsTheMemberByItsAddressInTheText() {
        var text = "Put \"%s/internal/database\": connection refused";

        assertThat(
                        read(warning("new", "m1", "", text.formatted(members().get(2).url()), 1))
                                .missed())
                .isPresent();
        assertHeard(warning("new", "m1", "", text.formatted(members().get(1).url()), 1));
    }

    @Test
    void aWarningThatNamesNoMemberOnlyRaisesADoubt() {
        var found = read(warning("new", "m1", "", "status: 503", 1));

        assertThat(found.missed()).isEmpty();
        assertThat(found.doubtful()).isTrue();
    }

    @Test
    void anOldOpenWarningCountsOnlyAtTheCurrentLeader() {
        assertThat(read(warning("acknowledged", "m1", M3, "", 600)).doubtful()).isTrue();
        assertHeard(warning("new", "m2", M3, "", 600));
    }

    @Test
    void doubtsAClusterInWhichNoMemberIsOnline() {
        scene.status("Offline", "m1").status("Offline", "m2");

        assertThat(read().doubtful()).isTrue();
    }

    @Test
    void aLeaderThatListsItselfAsOfflineRecordsNoHeartbeats() {
        scene.status("Offline", "m1");

        assertThat(read().missed()).map(LeaderHeartbeat.Miss::leader).hasValue("m1");
    }

    @ParameterizedTest
    @CsvSource({
        "incus_uptime_seconds 3.518, true",
        "lxd_uptime_seconds 21.9, true",
        "incus_uptime_seconds 22.1, false",
        "incus_uptime_seconds 1.2e+06, false",
        "incus_warnings_total 0, false"
    })
    void doubtsADaemonThatHasJustStartedEvenWithoutAWarning(String line, boolean doubtful) {
        assertThat(read().withUptimeIn("# HELP\n" + line + "\n# EOF\n").doubtful())
                .isEqualTo(doubtful);
    }

    private void assertHeard(Warning warning) {
        assertThat(read(warning).missed()).isEmpty();
        assertThat(read(warning).doubtful()).isFalse();
    }

    private LeaderHeartbeat read(Warning... warnings) {
        return LeaderHeartbeat.of("m3", members(), List.of(warnings), NOW, PERIOD);
    }

    private List<ClusterMember> members() {
        return scene.image().members().stream().map(MemberImage::member).toList();
    }

    private static Warning warning(String status, String at, String url, String text, int age) {
        var seen = NOW.minusSeconds(age);
        return new Warning(
                "1", "Offline cluster member", status, "low", at, "", url, 1, seen, seen, text);
    }
}
