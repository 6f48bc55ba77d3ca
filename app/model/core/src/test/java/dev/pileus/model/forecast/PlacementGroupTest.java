package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.placement.EligibleMembers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementGroupTest {
    private final Scene scene =
            Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                    .add(grouped("b", "m2"))
                    .stopped("m3", "x", "y");

    @ParameterizedTest
    @CsvSource({"true, true, m3", "true, false, m3", "false, true, m2", "false, false, m2"})
    void thePolicyChoosesTheTarget(boolean spreads, boolean strict, String target) {
        scene.add(grouped("a", "m1"));

        assertThat(forecasts(under(spreads, strict)).getFirst().destination())
                .isEqualTo(new Destination.MovesTo(target));
    }

    @Test
    void aStrictSpreadOverAllMembersLeavesALiveMachineRunning() {
        scene.add(grouped("a", "m1").vm().with("migration.stateful", "true"))
                .add(grouped("c", "m3"));
        var image = under(true, true);

        assertThat(forecasts(image).getFirst().meanwhile()).isEqualTo(UserImpact.LEFT_RUNNING);
        assertThat(MemberVerdict.of(image, "m1").answer()).isEqualTo(MemberVerdict.Answer.NO);
        assertThat(new EligibleMembers(image).of(image.instancesOn("m1").getFirst()))
                .containsExactly("m1");
        assertThat(forecasts(under(true, false)).getFirst().meanwhile())
                .isEqualTo(UserImpact.STAYS_UP);
    }

    @Test
    void anEarlierInstanceTakesTheLastFreeMember() {
        scene.add(grouped("a", "m1")).add(grouped("c", "m1"));

        assertThat(forecasts(under(true, true)))
                .extracting(InstanceForecast::meanwhile)
                .containsExactly(UserImpact.RESTARTS, UserImpact.STOPPED_UNTIL_RESTORE);
    }

    @Test
    void aStrictCompactGroupNeedsItsMember() {
        scene.add(grouped("a", "m1")).status("Evacuated", "m2");

        assertThat(forecasts(under(false, true)).getFirst().destination())
                .isInstanceOf(Destination.NoMemberFits.class);
        assertThat(forecasts(under(false, false)).getFirst().destination().targets())
                .containsExactly("m3");
    }

    @Test
    void anUnreadRulePromisesNoRestart() {
        assertThat(forecasts(scene.add(grouped("a", "m1")).image()).getFirst().meanwhile())
                .isEqualTo(UserImpact.NOT_PREDICTABLE);
    }

    private static Guest grouped(String name, String member) {
        return Guest.running(name).on(member).with(PlacementGroups.KEY, "g");
    }

    private ClusterImage under(boolean spreads, boolean strict) {
        return scene.image()
                .withObservation(
                        new PlacementGroups(
                                Instant.EPOCH,
                                Set.of(),
                                Map.of(
                                        new PlacementGroups.Name("default", "g"),
                                        new PlacementGroups.Rule(spreads, strict))));
    }

    private static List<InstanceForecast> forecasts(ClusterImage image) {
        return EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC).instances();
    }
}
