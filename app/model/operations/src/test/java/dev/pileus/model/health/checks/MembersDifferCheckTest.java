package dev.pileus.model.health.checks;

import static dev.pileus.model.health.HealthScene.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.compare.MemberTraits;
import dev.pileus.model.compare.Trait;
import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthScene;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.rolling.plan.RunSurvey;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MembersDifferCheckTest {
    private static final CheckCode CODE = CheckCode.MEMBERS_DIFFER;

    private final HealthScene cluster = HealthScene.ofThree();

    @Test
    void equalMembersPass() {
        have(Kind.PARENT_MTU, "9000", "9000", "9000");

        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @Test
    void showsAnotherMtuOnItsMember() {
        have(Kind.PARENT_MTU, "9000", "1500", "9000");

        var finding = cluster.finding(CODE);

        assertThat(cluster.outcome(CODE)).isEqualTo("warning parent_mtu:lan");
        assertThat(said(finding.headline())).isEqualTo("m2 differs: MTU of the parent of lan");
        assertThat(said(finding.evidence()))
                .contains("Large packets", "9000 on m1, m3", "1500 on m2");
        assertThat(finding.places())
                .map(Finding.Place::entity)
                .containsExactly(new Entity.Member("m2"));
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "KERNEL",
                "DAEMON",
                "INSTANCE_DRIVER",
                "STORAGE_DRIVER",
                "SYSTEM",
                "UPDATES",
                "PROCESSOR"
            })
    void whatDiffersDuringARollingRunOrByModelIsNoFinding(Kind kind) {
        have(kind, "1", "2", "2");

        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @Test
    void leavesANetworkThatIsUnavailableToItsOwnCheck() {
        have(Kind.PARENT_STATE, "up", "up", "missing");
        assertThat(cluster.outcome(CODE)).isEqualTo("warning parent_state:lan");

        cluster.warn(Availability.NETWORK_WARNING, "new", "m3", "");
        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @Test
    void anEvacuationMayStopTheNetworks() {
        have(Kind.BRIDGE_STATE, "up", "up", "missing");
        cluster.scene.status("Evacuated", "m3");

        assertThat(cluster.outcome(CODE)).isEqualTo("passed");
    }

    @Test
    void neitherAFindingNorAGapHoldsUpARollingRun() {
        have(Kind.PARENT_MTU, "9000", "1500");
        tell("m3", new MemberTraits(Map.of(), Set.of(), true));

        var survey = RunSurvey.of(cluster.image(), cluster.report());

        assertThat(cluster.outcome(CODE)).isEqualTo("warning parent_mtu:lan, unchecked");
        assertThat(survey.errors()).isEmpty();
        assertThat(survey.unchecked()).isEmpty();
    }

    private void have(Kind kind, String... values) {
        for (int index = 0; index < values.length; index++) {
            tell("m" + (index + 1), MemberTraits.of(Map.of(new Trait(kind, "lan"), values[index])));
        }
    }

    private void tell(String member, MemberTraits traits) {
        cluster.facts.computeIfPresent(
                member,
                (_, old) ->
                        new MemberFacts(
                                old.version(),
                                old.drivers(),
                                old.cpuVendor(),
                                old.clock(),
                                old.pools(),
                                Optional.of(traits)));
    }
}
