package dev.pileus.model.rolling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.maintenance.Caution;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The expected keys are those that release 0.6.0 wrote into the files of its runs.
class CautionKeysTest {
    private static final List<InstanceKey> DB = List.of(new InstanceKey("shop", "db"));
    private static final String DB_KEY = "[InstanceKey[project=shop, name=db]]";

    @Test
    void namesEachInstanceThatCanBeAcceptedByItself() {
        var both = List.of(new InstanceKey("default", "web"), DB.getFirst());

        assertThat(CautionKeys.of(new Caution.Stops(both)))
                .containsExactlyInAnyOrder("Stops web", "Stops db (shop)");
        assertKey(new Caution.Starts(DB), "Starts db (shop)");
        assertKey(new Caution.Deleted(DB), "Deleted db (shop)");
        assertKey(new Caution.Refused(DB, Caution.Refusal.NOT_STATEFUL), "Refused db (shop)");
        assertKey(new Caution.OriginElsewhere(DB, "m2"), "OriginElsewhere db (shop)");
    }

    @Test
    void namesOtherCautionsAsAWhole() {
        assertKey(new Caution.LastOnlineMember(), "LastOnlineMember[]");
        assertKey(new Caution.SingleMember(), "SingleMember[]");
        assertKey(new Caution.StaleImage(), "StaleImage[]");
        assertKey(
                new Caution.HolderOffline(DB, "m2"),
                "HolderOffline[instances=" + DB_KEY + ", holder=m2]");
        assertKey(new Caution.StayAway(DB), "StayAway[instances=" + DB_KEY + "]");
        assertKey(new Caution.ComeBackStopped(DB), "ComeBackStopped[instances=" + DB_KEY + "]");
    }

    @Test
    void namesTheDoubtsOfAnUncertainForecast() {
        assertDoubt(new Doubt.Outdated(), "Outdated[]");
        assertDoubt(new Doubt.NoLeader(), "NoLeader[]");
        assertDoubt(new Doubt.Restricted(), "Restricted[]");
        assertDoubt(
                new Doubt.OtherLeader("m1", "m2", "m3"),
                "OtherLeader[member=m1, named=m2, listed=m3]");
        assertDoubt(
                new Doubt.StalledHeartbeats("m1", List.of("m2")), "StalledHeartbeats[leader=m1]");
        assertDoubt(
                new Doubt.JustSilent("m1", Instant.EPOCH),
                "JustSilent[member=m1, since=1970-01-01T00:00:00Z]");
        assertDoubt(new Doubt.Unprobed("m1"), "Unprobed[member=m1]");
        assertDoubt(new Doubt.Pending(UnreadPart.Part.POOLS), "Pending[part=POOLS]");
        assertDoubt(
                new Doubt.Unread(
                        new UnreadPart(UnreadPart.Part.POOLS, Trouble.refused(500, "timeout"))),
                "Unread[part=UnreadPart[part=POOLS, reason=timeout]]");
        assertDoubt(new Doubt.InstanceStates(DB), "InstanceStates[instances=" + DB_KEY + "]");
        assertDoubt(new Doubt.CephUnasked(List.of("m1", "m2")), "CephUnasked[members=[m1, m2]]");
    }

    private static void assertDoubt(Doubt doubt, String key) {
        assertKey(new Caution.Uncertain(List.of(doubt)), "Uncertain[doubts=[" + key + "]]");
    }

    private static void assertKey(Caution caution, String key) {
        assertThat(CautionKeys.of(caution)).containsExactly(key);
    }
}
